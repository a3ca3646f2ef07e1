package io.restante.inbox.service;

import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.HashSet;
import java.util.Set;

/** The messages that the current transaction has claimed, but not completed. */
@ApplicationScoped
class InboxClaims {
  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  void add(InboxScope scope, MessageId id) {
    claims().add(new Claim(scope, id));
  }

  /** Removes a claim. Returns false if there was none. */
  boolean remove(InboxScope scope, MessageId id) {
    return claims().remove(new Claim(scope, id));
  }

  @SuppressWarnings("unchecked")
  private Set<Claim> claims() {
    Set<Claim> claims = (Set<Claim>) transaction.getResource(InboxClaims.class);
    if (claims == null) {
      claims = new HashSet<>();
      transaction.putResource(InboxClaims.class, claims);
    }
    return claims;
  }

  private record Claim(InboxScope scope, MessageId id) {}
}

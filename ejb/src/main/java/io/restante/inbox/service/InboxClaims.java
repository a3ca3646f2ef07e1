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
    claims().add(new MessageKey(scope, id));
  }

  /** Removes a claim. Returns false if there was none. */
  boolean remove(InboxScope scope, MessageId id) {
    return claims().remove(new MessageKey(scope, id));
  }

  /** Returns true if the transaction has claimed a message, also one that it has completed. */
  boolean hasBegun() {
    return transaction.getResource(InboxClaims.class) != null;
  }

  @SuppressWarnings("unchecked")
  private Set<MessageKey> claims() {
    Set<MessageKey> claims = (Set<MessageKey>) transaction.getResource(InboxClaims.class);
    if (claims == null) {
      claims = new HashSet<>();
      transaction.putResource(InboxClaims.class, claims);
    }
    return claims;
  }
}

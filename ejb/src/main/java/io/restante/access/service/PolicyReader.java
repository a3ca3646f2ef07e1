package io.restante.access.service;

import io.restante.access.Caller;
import io.restante.access.jwt.VerifiedSubject;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reads tokens and grants for the caches of {@link AccessControl}. It runs outside the transaction
 * of the caller, so that the caches have only committed data.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class PolicyReader {
  @Inject private PrincipalStore store;
  @Inject private TokenUseTracker uses;
  @Inject private Clock clock;

  public Optional<TokenOwner> owner(byte[] hash) {
    Instant now = clock.instant();
    Optional<AccessToken> usable = store.findToken(hash).filter(token -> token.isUsable(now));
    usable.ifPresent(token -> uses.note(token, now));
    return usable.map(
        token ->
            new TokenOwner(new Caller(token.principal().principalId()), token.state().expiresAt()));
  }

  /** Returns the principal with this subject, unless it is disabled. */
  public Optional<TokenOwner> owner(VerifiedSubject subject) {
    return store
        .findBySubject(subject.subject())
        .filter(principal -> !principal.isDisabled())
        .map(principal -> new TokenOwner(new Caller(principal.principalId()), subject.expiresAt()));
  }

  public List<Grant> grants(String principalId) {
    return store
        .find(principalId)
        .filter(principal -> !principal.isDisabled())
        .map(store::grantsOf)
        .orElse(List.of());
  }
}

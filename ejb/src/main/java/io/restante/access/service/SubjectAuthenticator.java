package io.restante.access.service;

import io.restante.access.Caller;
import io.restante.access.jwt.JwtRefusal;
import io.restante.access.jwt.VerifiedSubject;
import io.restante.platform.config.WarningOnce;
import io.restante.platform.database.TransactionRetry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Finds the principal of a verified JWT, if the subjects belong to the issuer of this JWT. */
@ApplicationScoped
class SubjectAuthenticator {
  @Inject private PolicyCache policies;
  @Inject private IssuerService issuers;
  @Inject private TransactionRetry retry;

  Optional<Caller> callerOf(VerifiedSubject token) {
    Optional<SubjectOwner> owner = policies.withSubject(token.subject());
    if (owner.isPresent() && owner.get().issuer() == null) {
      retry.run(() -> issuers.storeFirst(token.issuer()));
      policies.forgetSubject(token.subject());
      owner = policies.withSubject(token.subject());
    }
    if (owner.isEmpty()) {
      JwtRefusal.NO_PRINCIPAL.log();
      return Optional.empty();
    }
    if (token.issuer().equals(owner.get().issuer())) {
      return owner.map(SubjectOwner::caller);
    }
    WarningOnce.log(
        ("Tokens of %1$s are refused, because the subjects of the principals belong to the issuer"
                + " \"%2$s\". If the same sub still means the same caller, run: restantectl issuer"
                + " accept %1$s --subjects keep --yes. Otherwise, run it with --subjects clear."
                + " The command needs a token of Restante.")
            .formatted(token.issuer(), owner.get().issuer()));
    return Optional.empty();
  }
}

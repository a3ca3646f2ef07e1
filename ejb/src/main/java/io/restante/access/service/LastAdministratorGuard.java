package io.restante.access.service;

import io.restante.access.jwt.JwtVerifier;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.time.ForExpiry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Clock;
import java.time.Instant;
import java.util.List;

/**
 * Refuses a change after which no administrator of the instance could authenticate. Only a new
 * {@code restante.admin.token} and a restart would then give access to administration again.
 *
 * <p>An administrator counts if it has a valid token, or a subject while JWTs are accepted. Access
 * that never expires needs a successor of the same kind, unless all new tokens must expire.
 *
 * <p>The transaction has locked the changed principal. It then locks the grant, the principal and
 * the token of a remaining administrator, so that they stay. If the last two administrators are
 * removed at the same time, each transaction waits for the other. The database ends one of them as
 * a deadlock, and its retry is refused.
 */
@ApplicationScoped
class LastAdministratorGuard {
  private static final Instant FOREVER = Instant.parse("9999-01-01T00:00:00Z");

  /** Selects the administrators that can authenticate at a time (?1), also by a subject if ?2. */
  private static final String WITH_ACCESS =
      """
      LEFT JOIN access_token t FORCE INDEX (access_token_principal) ON t.principal = p.id
        AND t.revoked_at IS NULL AND (t.expires_at IS NULL OR t.expires_at > ?1)
      WHERE g.domain = '*' AND g.capability = 'admin' AND g.resource = '*' AND p.disabled_at IS NULL
        AND (t.id IS NOT NULL OR (?2 AND p.subject IS NOT NULL))
      """;

  private static final SqlStatement HAS_ACCESS =
      SqlStatement.numbered(
          "SELECT p.id FROM JSON_TABLE(?3, '$[*]' COLUMNS (id BIGINT PATH '$')) k"
              + " STRAIGHT_JOIN principal p FORCE INDEX (PRIMARY) ON p.id = k.id"
              + " STRAIGHT_JOIN access_grant g FORCE INDEX (access_grant_once) ON g.principal = p.id "
              + WITH_ACCESS
              + " LIMIT 1");

  private static final SqlStatement LOCK_ANY =
      SqlStatement.numbered(
          "SELECT p.id FROM access_grant g FORCE INDEX (access_grant_capability)"
              + " STRAIGHT_JOIN principal p FORCE INDEX (PRIMARY) ON p.id = g.principal "
              + WITH_ACCESS
              + " LIMIT 1 FOR UPDATE");

  @PersistenceContext private EntityManager entities;
  @Inject private JwtVerifier verifier;
  @Inject private IssuerStore issuers;
  @Inject private TokenConfig tokens;
  @Inject @ForExpiry private Clock clock;

  /**
   * Runs a change that may end the access of a locked principal.
   *
   * @throws RestanteException CONFLICT if no administrator remains. The caller must roll back
   */
  void run(Principal principal, Runnable change) {
    run(List.of(principal), change);
  }

  /** Runs a change that may end the access of several locked principals. */
  void run(List<Principal> principals, Runnable change) {
    boolean bySubject = verifier.issuer().filter(issuers::admits).isPresent();
    Instant now = clock.instant();
    boolean administers = hasAccess(principals, now, bySubject);
    boolean lasts =
        administers && tokens.maxLifetime().isEmpty() && hasAccess(principals, FOREVER, bySubject);
    change.run();
    if (administers && !lockAny(lasts ? FOREVER : now, bySubject)) {
      throw lockOut(lasts ? "a token that does not expire" : "a valid token");
    }
  }

  /** Requires an administrator that needs no subject, before a change that may end all subjects. */
  void requireToken() {
    if (!lockAny(clock.instant(), false)) {
      throw lockOut("a valid token");
    }
  }

  private static RestanteException lockOut(String remedy) {
    return new RestanteException(
        ErrorCode.CONFLICT,
        "This would lock out the last administrator. First give an administrator of the instance "
            + remedy
            + ".");
  }

  private boolean hasAccess(List<Principal> anyOf, Instant at, boolean bySubject) {
    String ids = JsonList.ofIds(anyOf.stream().map(Principal::id).toList());
    return !HAS_ACCESS.list(entities, ResultRow::number, at, bySubject, ids).isEmpty();
  }

  private boolean lockAny(Instant at, boolean bySubject) {
    entities.flush();
    return !LOCK_ANY.list(entities, ResultRow::number, at, bySubject).isEmpty();
  }
}

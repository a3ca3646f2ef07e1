package io.restante.access.service;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.error.ValidationFailedException;
import io.restante.platform.change.Change;
import io.restante.platform.change.ChangeLog;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;

/**
 * Ties the subjects of the principals to one issuer, because the same {@code sub} of another issuer
 * may be a stranger.
 *
 * <p>Each transaction locks the row of {@code jwt_issuer}, then an administrator, then the
 * principals whose subjects it clears. Only the last batch stores the new issuer. So after a crash,
 * some subjects may be cleared, and the new issuer is still refused.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class IssuerService {
  /** The action in the audit. */
  public static final String ACTION = "issuer.accept";

  private static final int MAX_LENGTH = 2_000;

  /** Each batch empties the caches of all nodes, so the batches are large. */
  private static final int BATCH_SIZE = 5_000;

  @Inject private IssuerStore store;
  @Inject private LastAdministratorGuard lastAdministrator;
  @Inject private AuditTrail audit;
  @Inject private ChangeLog changes;

  /** What becomes of the subjects of the earlier issuer. */
  public enum Subjects {
    KEEP,
    CLEAR
  }

  /** Stores the issuer of the first accepted JWT. Does nothing if an issuer is stored. */
  public void storeFirst(String issuer) {
    if (store.addIfMissing(issuer)) {
      audit.record(entry(null, "first token", issuer));
    }
  }

  /**
   * Runs the next batch of a change of the issuer. Checks no grant. Returns true if the issuer is
   * stored. If it was stored before, no subject is cleared, so the change is safe to repeat.
   *
   * @throws io.restante.error.RestanteException CONFLICT if no administrator has a token
   */
  public boolean accept(Caller caller, String issuer, Subjects subjects) {
    if (issuer == null || issuer.isBlank() || issuer.length() > MAX_LENGTH) {
      throw new ValidationFailedException("issuer", "must be 1 to " + MAX_LENGTH + " characters");
    }
    if (subjects == null) {
      throw new ValidationFailedException("subjects", "must be KEEP or CLEAR");
    }
    StoredIssuer stored = store.lock();
    if (stored.issuer().equals(issuer)) {
      return true;
    }
    lastAdministrator.requireToken();
    int cleared = subjects == Subjects.CLEAR ? store.clearSubjects(BATCH_SIZE) : 0;
    boolean isLast = cleared < BATCH_SIZE;
    if (isLast) {
      stored.changeTo(issuer);
    }
    String effect = subjects == Subjects.CLEAR ? "subjects cleared " + cleared : "subjects kept";
    audit.record(entry(caller.principalId(), effect, issuer));
    changes.record(Change.ALL);
    return isLast;
  }

  private static AuditEntry entry(String principalId, String effect, String issuer) {
    String printable = issuer.replaceAll("[^ -~]", "?");
    return AuditEntry.of(principalId, ACTION)
        .withDetail("%s, issuer %.400s".formatted(effect, printable));
  }
}

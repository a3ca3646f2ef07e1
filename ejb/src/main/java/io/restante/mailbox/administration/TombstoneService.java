package io.restante.mailbox.administration;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.store.EnvelopeStore;
import io.restante.mailbox.store.MailboxConfig;
import io.restante.platform.time.ExpiryClock;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Duration;

/**
 * The transactions that delete old tombstones, of committed and discarded envelopes alike.
 *
 * <p>They use the index of {@code finalized_at} and do not lock the mailbox. If a sender repeats a
 * submit at the same time, it finds the tombstone or finds none. Both answers are correct.
 */
@Stateless
public class TombstoneService {
  @Inject private EnvelopeStore store;
  @Inject private AccessControl access;
  @Inject private AuditTrail audit;
  @Inject private MailboxConfig config;
  @Inject private ExpiryClock expiryClock;

  /**
   * Deletes up to {@code limit} tombstones that are older than the configured age, or none if the
   * age is {@code never}. Returns how many.
   */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public int pruneByConfiguration(int limit) {
    return config
        .tombstoneMaxAge()
        .map(age -> store.deleteTombstones(expiryClock.deletionTime().minus(age), limit))
        .orElse(0);
  }

  /** Deletes up to {@code limit} tombstones of the age or older. Returns how many. */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public int pruneByAge(Duration maxAge, int limit) {
    return store.deleteTombstones(expiryClock.requireAgreedTime().minus(maxAge), limit);
  }

  /**
   * Requires that the caller may delete tombstones, and audits the request. The audit has its own
   * transaction, so that the record exists even if the node crashes later.
   */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public void requirePruner(Caller caller, long maxAgeSeconds) {
    access.requireAdministrator(caller, "tombstone.prune");
    if (maxAgeSeconds < 0 || maxAgeSeconds > Duration.ofDays(36_500).toSeconds()) {
      throw new ValidationFailedException("maxAgeSeconds", "must be 0 to 3153600000");
    }
    audit.record(
        AuditEntry.of(caller.principalId(), "tombstone.prune")
            .withDetail("maxAgeSeconds " + maxAgeSeconds));
  }
}

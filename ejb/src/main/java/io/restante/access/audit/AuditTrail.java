package io.restante.access.audit;

import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.OldestEntryFinder;
import io.restante.platform.database.TimeIndex;
import io.restante.platform.time.ExpiryClock;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Adds entries to the audit trail.
 *
 * <p>Rows of table {@code audit_record} are never changed, and deleted only when they are old. A
 * new entry locks no other row.
 */
@Stateless
public class AuditTrail {
  public static final TimeIndex BY_AGE = TimeIndex.of("audit_record", "audit_record_at", "at");

  private static final BulkInsert<List<?>> INSERT =
      BulkInsert.ofValues(
          "audit_record",
          "at principal action domain resource outcome request_id detail message_id changes");

  @PersistenceContext private EntityManager entities;
  @Inject private OldestEntryFinder oldestEntries;
  @Inject private Clock clock;
  @Inject private ExpiryClock expiryClock;

  /**
   * Stores an entry in the transaction of the caller. So a change is committed together with its
   * entry, or not at all.
   */
  @TransactionAttribute(TransactionAttributeType.MANDATORY)
  public void record(AuditEntry entry) {
    store(entry);
  }

  /** Stores entries as {@link #record} does, with one statement. */
  @TransactionAttribute(TransactionAttributeType.MANDATORY)
  public void recordAll(List<AuditEntry> entries) {
    Instant now = clock.instant();
    INSERT.run(
        entities,
        entries.stream().<List<?>>map(entry -> new AuditRecord(now, entry).values()).toList());
  }

  /** Stores an entry in its own transaction. For events that change nothing, such as refusals. */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public void recordAlone(AuditEntry entry) {
    store(entry);
  }

  /** Stores entries as {@link #recordAlone} does, with one statement and one commit. */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public void recordAllAlone(List<AuditEntry> entries) {
    recordAll(entries);
  }

  /** Deletes up to {@code limit} entries that have reached an age. Returns how many. */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public int prune(Duration age, int limit) {
    return oldestEntries.delete(BY_AGE, expiryClock.deletionTime().minus(age), limit);
  }

  private void store(AuditEntry entry) {
    entities.persist(new AuditRecord(clock.instant(), entry));
  }
}

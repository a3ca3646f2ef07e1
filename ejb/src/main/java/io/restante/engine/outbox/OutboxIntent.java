package io.restante.engine.outbox;

import io.restante.platform.database.BulkInsert;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;

/**
 * An event for the outbox: work that follows the commit of the current transaction.
 *
 * @param subjectType the type of the subject, such as {@code mailbox}
 * @param subjectId the id of the subject
 * @param detail JSON of at most 1,024 ASCII characters. If it has the name of a mailbox, {@link
 *     DeadOutboxEventEraser} must find the event
 * @param dueAt the event is not published before this time
 * @param coalesceKey null, or at most 64 ASCII characters. If an event with this key is waiting,
 *     this one is not stored. All transactions that insert the same key must first take the same
 *     lock, or be repeated after a duplicate key
 */
public record OutboxIntent(
    OutboxEventType type,
    String subjectType,
    long subjectId,
    String detail,
    Instant at,
    Instant dueAt,
    String coalesceKey) {
  /** The detail of a webhook event that must not delay the others. It is stored. */
  public static final String BROADCAST = "{\"broadcast\":true}";

  private static final short VERSION = 1;

  /** Returns an intent without a coalesce key, which is always stored. */
  public static OutboxIntent of(
      OutboxEventType type, String subjectType, long subjectId, String detail, Instant at) {
    return new OutboxIntent(type, subjectType, subjectId, detail, at, at, null);
  }

  /** Sets the parameters of {@link OutboxStore#insert}. */
  void bindTo(PreparedStatement row) throws SQLException {
    row.setString(1, type.name());
    row.setShort(2, VERSION);
    row.setString(3, subjectType);
    row.setLong(4, subjectId);
    row.setString(5, detail);
    row.setString(6, OutboxEvent.State.PENDING.name());
    row.setObject(7, BulkInsert.utc(at));
    row.setObject(8, BulkInsert.utc(dueAt));
    row.setString(9, coalesceKey);
  }
}

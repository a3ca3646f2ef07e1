package io.restante.record.store;

import io.restante.access.Protection;
import io.restante.engine.body.ProtectionColumn;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.platform.database.ResultRow;
import io.restante.platform.precondition.SettingsTag;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/**
 * The settings and counters of a collection, which is a key-value store. Checks each write of a
 * record against the quotas. It is immutable: each change returns a new row.
 *
 * @param firstExpiry no record expires before this time. Null if no record expires
 */
public record CollectionRow(
    long id,
    String name,
    CollectionSettings settings,
    CollectionTotals totals,
    Instant firstExpiry,
    boolean inconsistent,
    Instant createdAt,
    Protection protection) {
  /** The columns of {@code collection r}. */
  static final String COLUMNS =
      "r.id, r.name, r.max_records, r.max_bytes, r.max_record_bytes, r.ttl_seconds,"
          + " r.record_count, r.record_bytes, r.next_revision, r.first_expiry, r.inconsistent_since,"
          + " r.created_at, r.protection";

  static CollectionRow read(ResultRow row) throws SQLException {
    return new CollectionRow(
        row.number(),
        row.text(),
        new CollectionSettings(row.number(), row.number(), row.integer(), row.numberOrNull()),
        CollectionTotals.read(row),
        row.instant(),
        row.instant() != null,
        row.instant(),
        ProtectionColumn.read(row.text()));
  }

  /**
   * Returns true if the collection may grow by these numbers. A write that needs no room always
   * fits.
   */
  public boolean hasRoom(long records, long bytes) {
    return (records <= 0 || totals.recordCount() + records <= settings.maxRecords())
        && (bytes <= 0 || totals.recordBytes() + bytes <= settings.maxBytes());
  }

  public String etag() {
    return SettingsTag.hash(createdAt, settings, protection);
  }

  public boolean mayHaveExpired(Instant now) {
    return firstExpiry != null && !firstExpiry.isAfter(now);
  }

  /**
   * Counts a written record, which has the next revision.
   *
   * @param replaced the earlier row with the same key, or null
   * @throws RestanteException VALIDATION_FAILED if the value is too large; RESOURCE_EXHAUSTED if
   *     there is no room
   */
  public CollectionRow store(RecordRow record, RecordRow replaced) {
    if (record.valueBytes() > settings.maxRecordBytes()) {
      throw new ValidationFailedException(
          record.digest() == null ? "value" : "The receipt",
          "has %d bytes, but maxRecordBytes of the collection is %d"
              .formatted(record.valueBytes(), settings.maxRecordBytes()));
    }
    CollectionTotals after =
        (replaced == null ? this : remove(replaced)).totals.plus(1, record.bytes(), 1);
    if (!hasRoom(
        after.recordCount() - totals.recordCount(), after.recordBytes() - totals.recordBytes())) {
      throw new RestanteException(
          ErrorCode.RESOURCE_EXHAUSTED,
          "The collection is full. Delete records, or repeat the request later.",
          Duration.ofSeconds(1));
    }
    boolean expiresFirst = record.expiresAt() != null && !mayHaveExpired(record.expiresAt());
    return with(after, expiresFirst ? record.expiresAt() : firstExpiry);
  }

  /**
   * Counts a deleted record.
   *
   * @throws RestanteException RECOVERY_REQUIRED if the counters do not include it
   */
  public CollectionRow remove(RecordRow record) {
    requireConsistent(includes(record));
    return with(totals.plus(-1, -record.bytes(), 0), firstExpiry);
  }

  /** Returns false if the record proves that the counters are wrong. */
  public boolean includes(RecordRow record) {
    return totals.recordCount() > 0
        && totals.recordBytes() >= record.bytes()
        && totals.nextRevision() > record.revision();
  }

  public CollectionRow withFirstExpiry(Instant expiry) {
    return with(totals, expiry);
  }

  public void requireConsistent() {
    requireConsistent(!inconsistent);
  }

  private static void requireConsistent(boolean consistent) {
    if (!consistent) {
      throw new RestanteException(
          ErrorCode.RECOVERY_REQUIRED,
          "The counters of the collection do not match its records. Nothing was changed."
              + " Ask an administrator to repair it.",
          Duration.ofSeconds(30));
    }
  }

  private CollectionRow with(CollectionTotals counters, Instant expiry) {
    return new CollectionRow(
        id, name, settings, counters, expiry, inconsistent, createdAt, protection);
  }

  List<?> counterValues() {
    return Arrays.asList(
        id, totals.recordCount(), totals.recordBytes(), totals.nextRevision(), firstExpiry);
  }
}

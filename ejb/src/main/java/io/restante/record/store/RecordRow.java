package io.restante.record.store;

import io.restante.platform.database.ResultRow;
import java.sql.SQLException;
import java.time.Instant;

/**
 * A record without its value.
 *
 * @param digest the digest of the input that an inbox has handled. Null if no inbox wrote the
 *     record
 * @param expiresAt null if the record does not expire
 */
public record RecordRow(
    RecordKey id,
    long revision,
    int valueBytes,
    byte[] digest,
    Instant updatedAt,
    Instant expiresAt) {
  static RecordRow read(ResultRow row) throws SQLException {
    return new RecordRow(
        new RecordKey(row.number(), row.text()),
        row.number(),
        row.integer(),
        row.bytes(),
        row.instant(),
        row.instant());
  }

  public boolean isExpired(Instant now) {
    return expiresAt != null && !expiresAt.isAfter(now);
  }

  /** Returns the size as the limit of the collection counts it. */
  long bytes() {
    return (long) id.key().length() + valueBytes;
  }
}

package io.restante.record.store;

import io.restante.error.ValidationFailedException;
import io.restante.record.WriteOptions;
import java.time.Instant;

/**
 * The settings of a collection.
 *
 * @param maxBytes the greatest size of all keys and values
 * @param maxRecordBytes the largest value
 * @param ttlSeconds for records that are written without their own. If null, they do not expire
 */
public record CollectionSettings(
    long maxRecords, long maxBytes, int maxRecordBytes, Long ttlSeconds) {
  public static final CollectionSettings DEFAULT =
      new CollectionSettings(100_000, 256 << 20, 64 << 10, null);

  private static final int MAX_VALUE_BYTES = 1 << 20;

  public CollectionSettings {
    if (maxRecords < 1) {
      throw new ValidationFailedException("maxRecords", "must be at least 1");
    }
    if (maxRecordBytes < 1 || maxRecordBytes > MAX_VALUE_BYTES) {
      throw new ValidationFailedException("maxRecordBytes", "must be 1 to " + MAX_VALUE_BYTES);
    }
    if (maxBytes < maxRecordBytes) {
      throw new ValidationFailedException(
          "maxBytes", "must be at least maxRecordBytes, which is " + maxRecordBytes);
    }
    WriteOptions.requireTtl(ttlSeconds);
  }

  /** Returns when a record expires that is written now, or null if it does not expire. */
  public Instant expiry(WriteOptions options, Instant now) {
    Long seconds = options.ttlSeconds() == null ? ttlSeconds : options.ttlSeconds();
    return seconds == null ? null : now.plusSeconds(seconds);
  }
}

package io.restante.record;

import io.restante.error.ValidationFailedException;

/**
 * The options of a write of a record.
 *
 * @param ifRevision the revision that the record must have, or 0 if it must not exist. If null, the
 *     last write wins
 * @param ttlSeconds the time until the record expires, at most 3,650 days. If null, the setting of
 *     the collection applies
 */
public record WriteOptions(Long ifRevision, Long ttlSeconds) {
  /** The options of a write without a condition. */
  public static final WriteOptions NONE = new WriteOptions(null, null);

  private static final long LONGEST_TTL = 3_650L * 24 * 60 * 60;

  /**
   * @throws ValidationFailedException if an option is out of bounds
   */
  public WriteOptions {
    if (ifRevision != null && ifRevision < 0) {
      throw new ValidationFailedException("ifRevision", "must be at least 0");
    }
    requireTtl(ttlSeconds);
  }

  /**
   * Requires that a time to live is null or within its bounds.
   *
   * @throws ValidationFailedException if it is not
   */
  public static void requireTtl(Long ttlSeconds) {
    if (ttlSeconds != null && (ttlSeconds < 1 || ttlSeconds > LONGEST_TTL)) {
      throw new ValidationFailedException("ttlSeconds", "must be 1 to " + LONGEST_TTL);
    }
  }
}

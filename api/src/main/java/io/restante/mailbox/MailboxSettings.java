package io.restante.mailbox;

import io.restante.error.Ranges;

/**
 * The settings of a mailbox.
 *
 * <p>In the Java client, an enum is null if the value of the server is newer than the client. A
 * request with such settings keeps that value.
 *
 * @param retention how envelopes leave the mailbox. It cannot change while the mailbox holds
 *     envelopes
 * @param defaultTtlSeconds the time to live of envelopes whose sender sets none. The settings of
 *     the instance limit it, by default to between 60 seconds and 30 days. Null with {@link
 *     Retention#UNTIL_FINALIZED}
 * @param maxPendingCount the greatest number of pending envelopes, 1 to 10,000,000
 * @param maxPendingBytes the greatest total size of their bodies, 1 KiB to 1 TiB
 * @param maxEnvelopeBytes the greatest size of one body, 1 byte to 4 MiB
 * @param acknowledgements the acknowledgements that senders can get
 * @param encrypted whether Restante encrypts the bodies that it stores. A change applies to new
 *     envelopes
 * @param maxPendingCountPerSender the share of each sender: the greatest number of its pending
 *     envelopes, up to 10,000,000. A mailbox without this share has null. In a request, 0 removes
 *     the share, and null keeps it
 * @param maxPendingBytesPerSender the greatest total size of their bodies, up to 1 TiB. Null and 0
 *     are as in {@code maxPendingCountPerSender}
 */
public record MailboxSettings(
    Retention retention,
    Long defaultTtlSeconds,
    long maxPendingCount,
    long maxPendingBytes,
    int maxEnvelopeBytes,
    Acknowledgements acknowledgements,
    boolean encrypted,
    Long maxPendingCountPerSender,
    Long maxPendingBytesPerSender) {
  /** The default time to live: seven days. */
  public static final long DEFAULT_TTL_SECONDS = 604_800;

  /** The greatest size of a body in any mailbox. */
  public static final int MAX_ENVELOPE_BYTES = 4 << 20;

  private static final long KIB = 1L << 10;
  private static final long TIB = 1L << 40;

  /**
   * @throws io.restante.error.ValidationFailedException if a setting is out of bounds
   */
  public MailboxSettings {
    if (retention == Retention.TIMED && defaultTtlSeconds == null) {
      defaultTtlSeconds = DEFAULT_TTL_SECONDS;
    }
    if (retention == Retention.UNTIL_FINALIZED && defaultTtlSeconds != null) {
      Ranges.exceeded("defaultTtlSeconds", "must be absent with retention UNTIL_FINALIZED");
    }
    require("maxPendingCount", maxPendingCount, 1, 10_000_000);
    require("maxPendingBytes", maxPendingBytes, KIB, TIB);
    require("maxEnvelopeBytes", maxEnvelopeBytes, 1, MAX_ENVELOPE_BYTES);
    if (maxPendingCountPerSender != null) {
      require("maxPendingCountPerSender", maxPendingCountPerSender, 0, 10_000_000);
    }
    if (maxPendingBytesPerSender != null) {
      require("maxPendingBytesPerSender", maxPendingBytesPerSender, 0, TIB);
    }
  }

  /** Returns these settings with a share for each sender. 0 is no limit. */
  public MailboxSettings withSharePerSender(long envelopes, long bytes) {
    return new MailboxSettings(
        retention,
        defaultTtlSeconds,
        maxPendingCount,
        maxPendingBytes,
        maxEnvelopeBytes,
        acknowledgements,
        encrypted,
        envelopes,
        bytes);
  }

  /** Returns the settings of a mailbox that is created without any. */
  public static MailboxSettings defaults() {
    return new MailboxSettings(
        Retention.TIMED,
        DEFAULT_TTL_SECONDS,
        1_000,
        64L << 20,
        256 << 10,
        Acknowledgements.NONE,
        true,
        null,
        null);
  }

  private static void require(String field, long value, long min, long max) {
    if (value < min || value > max) {
      Ranges.exceeded(field, "must be " + min + " to " + max);
    }
  }
}

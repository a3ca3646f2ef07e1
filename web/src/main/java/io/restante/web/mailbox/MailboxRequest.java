package io.restante.web.mailbox;

import io.restante.error.ValidationFailedException;
import io.restante.mailbox.Acknowledgements;
import io.restante.mailbox.MailboxSettings;
import io.restante.mailbox.Retention;

/**
 * The settings of a mailbox to create or change. An absent field keeps its value, or gets the
 * default in a new mailbox.
 */
public record MailboxRequest(
    Retention retention,
    Long defaultTtlSeconds,
    Long maxPendingCount,
    Long maxPendingBytes,
    Integer maxEnvelopeBytes,
    Acknowledgements acknowledgements,
    Boolean encrypted,
    Long maxPendingCountPerSender,
    Long maxPendingBytesPerSender) {
  public MailboxSettings applyTo(MailboxSettings present) {
    Retention wanted = or(retention, present.retention());
    if (wanted == Retention.UNTIL_FINALIZED && defaultTtlSeconds != null) {
      throw new ValidationFailedException(
          "defaultTtlSeconds", "must be absent with retention UNTIL_FINALIZED");
    }
    return new MailboxSettings(
        wanted,
        wanted == Retention.UNTIL_FINALIZED
            ? null
            : or(defaultTtlSeconds, present.defaultTtlSeconds()),
        or(maxPendingCount, present.maxPendingCount()),
        or(maxPendingBytes, present.maxPendingBytes()),
        or(maxEnvelopeBytes, present.maxEnvelopeBytes()),
        or(acknowledgements, present.acknowledgements()),
        or(encrypted, present.encrypted()),
        or(maxPendingCountPerSender, present.maxPendingCountPerSender()),
        or(maxPendingBytesPerSender, present.maxPendingBytesPerSender()));
  }

  private static <T> T or(T wanted, T present) {
    return wanted == null ? present : wanted;
  }
}

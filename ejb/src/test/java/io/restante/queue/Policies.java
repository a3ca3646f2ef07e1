package io.restante.queue;

/** Queue policies for tests. */
public final class Policies {
  private Policies() {}

  /** Returns the default policy, with bodies of up to 1 MiB. */
  public static QueuePolicy ofLargeMessages() {
    QueuePolicy d = QueuePolicy.DEFAULT;
    return ofBytes(d.maxStoredBytes(), d.maxInFlightBytes(), null, QueuePolicy.LARGEST_PAYLOAD);
  }

  public static QueuePolicy with(int attempts, RetryJitter jitter, Long deadLetters, long stored) {
    RetryPolicy d = RetryPolicy.DEFAULT;
    return QueuePolicy.builder()
        .maxAttempts(attempts)
        .maxStoredMessages(stored)
        .retry(new RetryPolicy(d.baseMillis(), d.maxMillis(), d.factor(), jitter))
        .maxDeadLetterMessages(deadLetters)
        .build();
  }

  /** Returns the default policy with other limits in bytes. */
  public static QueuePolicy ofBytes(
      long stored, long inFlight, Long deadLetters, int payloadLimit) {
    return ofBytes(QueuePolicy.DEFAULT, stored, inFlight, deadLetters, payloadLimit);
  }

  /** Returns a policy with other limits in bytes. */
  public static QueuePolicy ofBytes(
      QueuePolicy d, long stored, long inFlight, Long deadLetters, int payloadLimit) {
    return d.toBuilder()
        .maxStoredBytes(stored)
        .maxInFlightBytes(inFlight)
        .maxDeadLetterBytes(deadLetters)
        .payloadLimitBytes(payloadLimit)
        .build();
  }
}

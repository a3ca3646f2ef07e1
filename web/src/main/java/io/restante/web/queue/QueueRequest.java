package io.restante.web.queue;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.restante.queue.OnExpiry;
import io.restante.queue.ParkedHead;
import io.restante.queue.QueueOrdering;
import io.restante.queue.QueuePolicy;
import io.restante.queue.RetryJitter;
import io.restante.queue.RetryPolicy;
import io.restante.queue.administration.PolicyRequest;
import io.restante.web.json.ProtectedParts;
import io.restante.web.request.Defaults;

/**
 * The policy of a queue to create or change. An absent field keeps its value, or gets the default
 * in a new queue.
 */
public record QueueRequest(
    Integer maxAttempts,
    Long maxStoredMessages,
    Long maxStoredBytes,
    Long maxInFlightMessages,
    Long maxInFlightBytes,
    Integer maxLeaseSeconds,
    Long retryBaseMillis,
    Long retryMaxMillis,
    Double retryFactor,
    RetryJitter retryJitter,
    Long maxDeadLetterMessages,
    Long maxDeadLetterBytes,
    QueueOrdering ordering,
    ParkedHead parkedHead,
    Integer payloadLimitBytes,
    Integer maxInFlightPerKey,
    Double maxLeasesPerSecond,
    Long defaultTtlSeconds,
    OnExpiry onExpiry,
    String deadLetterQueue,
    String expiryQueue,
    Long maxReplaceDelaySeconds,
    Boolean lastValue,
    Integer maxMoves,
    Boolean messageGroups,
    @JsonProperty("protected") ProtectedParts protection) {
  PolicyRequest wanted() {
    return new PolicyRequest(this::applyTo, ordering != null || messageGroups != null);
  }

  QueuePolicy applyTo(QueuePolicy present) {
    RetryPolicy retry =
        Defaults.retry(present.retry(), retryBaseMillis, retryMaxMillis, retryFactor, retryJitter);
    return new QueuePolicy(
        or(maxAttempts, present.maxAttempts()),
        or(maxStoredMessages, present.maxStoredMessages()),
        or(maxStoredBytes, present.maxStoredBytes()),
        or(maxInFlightMessages, present.maxInFlightMessages()),
        or(maxInFlightBytes, present.maxInFlightBytes()),
        or(maxLeaseSeconds, present.maxLeaseSeconds()),
        retry.baseMillis(),
        retry.maxMillis(),
        retry.factor(),
        retry.jitter(),
        or(maxDeadLetterMessages, present.maxDeadLetterMessages()),
        or(maxDeadLetterBytes, present.maxDeadLetterBytes()),
        or(ordering, present.ordering()),
        or(parkedHead, present.parkedHead()),
        or(payloadLimitBytes, keptPayloadLimit(present)),
        or(maxInFlightPerKey, present.maxInFlightPerKey()),
        or(maxLeasesPerSecond, present.maxLeasesPerSecond()),
        or(defaultTtlSeconds, present.defaultTtlSeconds()),
        or(onExpiry, present.onExpiry()),
        or(deadLetterQueue, present.deadLetterQueue()),
        or(expiryQueue, present.expiryQueue()),
        or(maxReplaceDelaySeconds, present.maxReplaceDelaySeconds()),
        or(lastValue, present.lastValue()),
        or(maxMoves, present.maxMoves()),
        or(messageGroups, present.messageGroups()));
  }

  private int keptPayloadLimit(QueuePolicy present) {
    long before = Math.min(present.maxStoredBytes(), present.maxInFlightBytes());
    return (int)
        Defaults.atMost(
            present.payloadLimitBytes(),
            QueuePolicy.DEFAULT.payloadLimitBytes(),
            before,
            Math.min(
                or(maxStoredBytes, present.maxStoredBytes()),
                or(maxInFlightBytes, present.maxInFlightBytes())));
  }

  private static <T> T or(T wanted, T present) {
    return wanted == null ? present : wanted;
  }
}

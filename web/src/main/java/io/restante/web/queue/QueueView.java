package io.restante.web.queue;

import io.restante.queue.ParkedHead;
import io.restante.queue.QueueCounters;
import io.restante.queue.QueueOrdering;
import io.restante.queue.QueuePolicy;
import io.restante.queue.QueueState;
import io.restante.queue.RetryJitter;
import io.restante.resource.ResourcePage;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The policy and counters of a queue.
 *
 * @param inconsistent true if the counters do not match the messages. Then the queue accepts no
 *     writes until it is repaired
 */
@Schema(name = "Queue")
public record QueueView(
    String domain,
    String queue,
    int maxAttempts,
    long maxStoredMessages,
    long maxStoredBytes,
    long maxInFlightMessages,
    long maxInFlightBytes,
    int maxLeaseSeconds,
    long retryBaseMillis,
    long retryMaxMillis,
    double retryFactor,
    RetryJitter retryJitter,
    Long maxDeadLetterMessages,
    Long maxDeadLetterBytes,
    QueueOrdering ordering,
    ParkedHead parkedHead,
    int payloadLimitBytes,
    boolean paused,
    boolean inconsistent,
    long storedMessages,
    long storedBytes,
    long inFlightMessages,
    long inFlightBytes,
    long deadLetterMessages,
    long deadLetterBytes,
    Long readyMessages,
    Long scheduledMessages,
    Long oldestSeconds,
    Instant createdAt) {
  static QueueView of(QueueState state) {
    QueuePolicy policy = state.policy();
    QueueCounters counters = state.counters();
    return new QueueView(
        state.address().domain(),
        state.address().queue(),
        policy.maxAttempts(),
        policy.maxStoredMessages(),
        policy.maxStoredBytes(),
        policy.maxInFlightMessages(),
        policy.maxInFlightBytes(),
        policy.maxLeaseSeconds(),
        policy.retryBaseMillis(),
        policy.retryMaxMillis(),
        policy.retryFactor(),
        policy.retryJitter(),
        policy.maxDeadLetterMessages(),
        policy.maxDeadLetterBytes(),
        policy.ordering(),
        policy.parkedHead(),
        policy.payloadLimitBytes(),
        state.paused(),
        state.inconsistent(),
        counters.storedMessages(),
        counters.storedBytes(),
        counters.inFlightMessages(),
        counters.inFlightBytes(),
        counters.deadLetterMessages(),
        counters.deadLetterBytes(),
        state.backlog().readyMessages(),
        state.backlog().scheduledMessages(),
        state.backlog().oldestSeconds(),
        state.createdAt());
  }

  @Schema(deprecated = true, description = "The same as `inconsistent`")
  public boolean isDrifted() {
    return inconsistent;
  }

  /** A page of the queues of a domain. */
  @Schema(name = "QueuePage")
  public record Page(List<QueueView> queues, long total, boolean hasMore, String nextCursor) {
    static Page of(ResourcePage<QueueState> page) {
      return new Page(
          page.items().stream().map(QueueView::of).toList(),
          page.total(),
          page.hasMore(),
          page.nextCursor());
    }
  }
}

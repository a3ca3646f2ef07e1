package io.restante.web.queue;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.restante.engine.resource.ResourcePage;
import io.restante.engine.resource.SequencedState;
import io.restante.platform.precondition.SettingsTag;
import io.restante.platform.precondition.TaggedSettings;
import io.restante.queue.OnExpiry;
import io.restante.queue.QueueBacklog;
import io.restante.queue.QueueCounters;
import io.restante.queue.QueuePolicy;
import io.restante.queue.QueueState;
import io.restante.queue.administration.ListedQueue;
import io.restante.queue.diagnosis.FailingSender;
import io.restante.web.json.ProtectedParts;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The policy and counters of a queue.
 *
 * @param inconsistent true if the counters do not match the messages. Then the queue accepts no
 *     writes until it is repaired
 * @param failingSenders only in the answer to a GET of one queue, and absent if there is none
 * @param sentPerMinute only in lists, as are {@code finishedPerMinute} and {@code forward}
 * @param lastSequence only in the answer to a GET of one queue
 */
@Schema(name = "Queue")
public record QueueView(
    String domain,
    String queue,
    @JsonUnwrapped QueuePolicy policy,
    boolean paused,
    boolean inconsistent,
    @JsonUnwrapped QueueCounters counters,
    @JsonUnwrapped QueueBacklog backlog,
    long expiredMessages,
    Instant createdAt,
    @JsonProperty("protected") ProtectedParts protection,
    List<FailingSender> failingSenders,
    Long sentPerMinute,
    Long finishedPerMinute,
    ListedQueue.ForwardHealth forward,
    Long lastSequence,
    String etag)
    implements TaggedSettings {
  static QueueView of(QueueState state) {
    return of(state, null, Optional.empty(), null);
  }

  static QueueView of(SequencedState<QueueState> read, List<FailingSender> failing) {
    return of(
        read.state(), failing.isEmpty() ? null : failing, Optional.empty(), read.lastSequence());
  }

  private static QueueView of(
      QueueState state,
      List<FailingSender> failing,
      Optional<ListedQueue> listed,
      Long lastSequence) {
    return new QueueView(
        state.address().domain(),
        state.address().queue(),
        withZeros(state.policy()),
        state.paused(),
        state.inconsistent(),
        state.counters(),
        state.backlog(),
        state.expiredMessages(),
        state.createdAt(),
        ProtectedParts.of(state.protection()),
        failing,
        listed.map(ListedQueue::sentPerMinute).orElse(null),
        listed.map(ListedQueue::finishedPerMinute).orElse(null),
        listed.map(ListedQueue::forward).orElse(null),
        lastSequence,
        SettingsTag.of(state));
  }

  /** Shows a setting that the queue does not have as a request would remove it, such as 0. */
  private static QueuePolicy withZeros(QueuePolicy policy) {
    return policy.toBuilder()
        .maxInFlightPerKey(Objects.requireNonNullElse(policy.maxInFlightPerKey(), 0))
        .maxLeasesPerSecond(Objects.requireNonNullElse(policy.maxLeasesPerSecond(), 0.0))
        .defaultTtlSeconds(Objects.requireNonNullElse(policy.defaultTtlSeconds(), 0L))
        .onExpiry(Objects.requireNonNullElse(policy.onExpiry(), OnExpiry.DELETE))
        .deadLetterQueue(Objects.requireNonNullElse(policy.deadLetterQueue(), ""))
        .expiryQueue(Objects.requireNonNullElse(policy.expiryQueue(), ""))
        .maxReplaceDelaySeconds(Objects.requireNonNullElse(policy.maxReplaceDelaySeconds(), 0L))
        .lastValue(Objects.requireNonNullElse(policy.lastValue(), false))
        .maxMoves(Objects.requireNonNullElse(policy.maxMoves(), 0))
        .messageGroups(Objects.requireNonNullElse(policy.messageGroups(), false))
        .build();
  }

  /** A page of the queues of a domain. */
  @Schema(name = "QueuePage")
  public record Page(List<QueueView> queues, long total, boolean hasMore, String nextCursor) {
    static Page of(ResourcePage<ListedQueue> page) {
      return new Page(
          page.items().stream()
              .map(listed -> QueueView.of(listed.state(), null, Optional.of(listed), null))
              .toList(),
          page.total(),
          page.hasMore(),
          page.nextCursor());
    }
  }
}

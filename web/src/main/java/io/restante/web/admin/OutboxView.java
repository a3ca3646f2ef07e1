package io.restante.web.admin;

import io.restante.engine.outbox.OutboxEventType;
import io.restante.engine.outbox.OutboxState;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The state of the outbox.
 *
 * @param counts one item for each type and state that has events
 * @param dead the newest events that failed too often, at most 100
 */
@Schema(name = "Outbox")
public record OutboxView(List<Count> counts, List<Dead> dead) {
  static OutboxView of(OutboxState state) {
    return new OutboxView(
        state.counts().stream().map(Count::of).toList(),
        state.dead().stream().map(Dead::of).toList());
  }

  /** The number of events of a type in a state, and the time at which the oldest was created. */
  @Schema(name = "OutboxCount")
  public record Count(OutboxEventType type, String state, long count, Instant oldestCreatedAt) {
    static Count of(OutboxState.Count count) {
      return new Count(count.type(), count.state(), count.count(), count.oldestCreatedAt());
    }
  }

  /** An event that failed too often and is not retried. */
  @Schema(name = "DeadOutboxEvent")
  public record Dead(
      long id,
      OutboxEventType type,
      int attempts,
      String lastError,
      Instant createdAt,
      Instant diedAt) {
    static Dead of(OutboxState.Dead dead) {
      return new Dead(
          dead.id(),
          dead.type(),
          dead.attempts(),
          dead.lastError(),
          dead.createdAt(),
          dead.diedAt());
    }
  }
}

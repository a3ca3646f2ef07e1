package io.restante.engine.outbox;

import java.time.Instant;
import java.util.List;

/**
 * The content of the outbox.
 *
 * @param counts an entry for each type and state that occurs
 * @param dead the newest dead events, at most 100
 */
public record OutboxState(List<Count> counts, List<Dead> dead) {
  /**
   * The number of events in a state.
   *
   * @param state PENDING, PUBLISHED, DONE or DEAD
   * @param oldestCreatedAt when the oldest of them was stored
   */
  public record Count(OutboxEventType type, String state, long count, Instant oldestCreatedAt) {}

  /**
   * A dead event.
   *
   * @param lastError the code of the error in the last attempt
   */
  public record Dead(
      long id,
      OutboxEventType type,
      int attempts,
      String lastError,
      Instant createdAt,
      Instant diedAt) {}
}

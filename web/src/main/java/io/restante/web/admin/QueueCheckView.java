package io.restante.web.admin;

import io.restante.engine.consistency.ConsistencyCheck;
import io.restante.engine.consistency.CounterComparison;
import io.restante.engine.consistency.CounterRepair;
import io.restante.queue.QueueCounters;
import io.restante.queue.administration.QueueTotals;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The result of a check of queues.
 *
 * @param checked the number of queues that were compared
 * @param inconsistent queues that accept no writes until they are repaired, and queues with missing
 *     bodies
 * @param hasMore true if there are more queues to check, with {@code nextCursor}
 */
public record QueueCheckView(
    long checked, List<Found> inconsistent, String nextCursor, boolean hasMore) {
  static QueueCheckView of(ConsistencyCheck.Batch<QueueTotals> batch, String nextCursor) {
    return new QueueCheckView(
        batch.checked(),
        batch.found().stream().map(Found::of).toList(),
        nextCursor,
        batch.hasMore());
  }

  /**
   * A queue whose counters do not match its rows, or did not match when it was marked, or that has
   * missing bodies.
   *
   * @param counted the totals of the rows. Each next number is one more than the highest that is
   *     stored
   * @param leftBodies bodies of messages that are finished or do not exist
   * @param missingBodies stored messages without a body
   * @param misplaced messages that readers or searches do not find where they look
   * @param inconsistentSince absent if the queue accepts writes
   */
  @Schema(name = "InconsistentQueue")
  public record Found(
      String domain,
      String queue,
      Totals counters,
      Totals counted,
      long leftBodies,
      long missingBodies,
      long misplaced,
      Instant inconsistentSince) {
    static Found of(CounterComparison<QueueTotals> found) {
      return new Found(
          found.domain(),
          found.name(),
          Totals.of(found.counters()),
          Totals.of(found.rows()),
          found.leftBodies(),
          found.missingBodies(),
          found.misplaced(),
          found.inconsistentSince());
    }
  }

  /** The counters of a queue, and the next numbers that it assigns. */
  @Schema(name = "QueueTotals")
  public record Totals(
      long storedMessages,
      long storedBytes,
      long inFlightMessages,
      long inFlightBytes,
      long deadLetterMessages,
      long deadLetterBytes,
      long nextSequence,
      long nextFence) {
    static Totals of(QueueTotals totals) {
      QueueCounters counters = totals.counters();
      return new Totals(
          counters.storedMessages(),
          counters.storedBytes(),
          counters.inFlightMessages(),
          counters.inFlightBytes(),
          counters.deadLetterMessages(),
          counters.deadLetterBytes(),
          totals.nextSequence(),
          totals.nextFence());
    }
  }

  /** The counters of a queue before and after a repair. */
  @Schema(name = "RepairedQueue")
  public record Repaired(String domain, String queue, Totals before, Totals after) {
    static Repaired of(CounterRepair<QueueTotals> repair) {
      return new Repaired(
          repair.domain(), repair.name(), Totals.of(repair.before()), Totals.of(repair.after()));
    }
  }
}

package io.restante.queue.administration;

import io.restante.engine.consistency.ResourceTotals;
import io.restante.queue.QueueCounters;

/**
 * The totals of a queue that the consistency check compares: read from the counters, or computed
 * from the rows.
 *
 * @param nextSequence the next sequence, like {@code nextFence}. By the rows, each is one more than
 *     the highest stored one
 */
public record QueueTotals(QueueCounters counters, long nextSequence, long nextFence)
    implements ResourceTotals<QueueTotals> {
  @Override
  public QueueTotals notBelow(QueueTotals given) {
    return new QueueTotals(
        counters, Math.max(nextSequence, given.nextSequence), Math.max(nextFence, given.nextFence));
  }

  @Override
  public boolean matches(QueueTotals rows) {
    return counters.equals(rows.counters) && equals(notBelow(rows));
  }

  @Override
  public String text() {
    return "stored %d (%d bytes), in flight %d (%d), dead %d (%d), next %d, %d"
        .formatted(
            counters.storedMessages(),
            counters.storedBytes(),
            counters.inFlightMessages(),
            counters.inFlightBytes(),
            counters.deadLetterMessages(),
            counters.deadLetterBytes(),
            nextSequence,
            nextFence);
  }
}

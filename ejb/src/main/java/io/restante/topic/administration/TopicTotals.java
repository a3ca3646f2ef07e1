package io.restante.topic.administration;

import io.restante.engine.consistency.ResourceTotals;

/**
 * The totals of a topic that the consistency check compares: read from the counters, or computed
 * from the rows.
 *
 * @param nextPosition the next position. By the rows, it is one more than the last one
 */
public record TopicTotals(
    long storedEvents, long storedBytes, long nextPosition, long latestEvents, long latestBytes)
    implements ResourceTotals<TopicTotals> {
  @Override
  public TopicTotals notBelow(TopicTotals given) {
    return new TopicTotals(
        storedEvents,
        storedBytes,
        Math.max(nextPosition, given.nextPosition),
        latestEvents,
        latestBytes);
  }

  @Override
  public boolean matches(TopicTotals rows) {
    return equals(rows.notBelow(this));
  }

  @Override
  public String text() {
    return "stored %d (%d bytes), next %d, latest %d (%d bytes)"
        .formatted(storedEvents, storedBytes, nextPosition, latestEvents, latestBytes);
  }
}

package io.restante.topic.group.administration;

import io.restante.engine.consistency.ResourceTotals;

/**
 * The totals of a consumer group that the consistency check compares: read from its progress, or
 * computed from the rows.
 *
 * @param nextFence the number of the next lease. By the rows, it is one more than the highest one
 */
public record GroupTotals(long unfinished, long deadLetters, long nextFence)
    implements ResourceTotals<GroupTotals> {
  @Override
  public GroupTotals notBelow(GroupTotals given) {
    return new GroupTotals(unfinished, deadLetters, Math.max(nextFence, given.nextFence));
  }

  @Override
  public boolean matches(GroupTotals rows) {
    return equals(rows.notBelow(this));
  }

  @Override
  public String text() {
    return "unfinished %d, dead letters %d, next fence %d"
        .formatted(unfinished, deadLetters, nextFence);
  }
}

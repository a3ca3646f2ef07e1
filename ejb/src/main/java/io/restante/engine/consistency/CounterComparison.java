package io.restante.engine.consistency;

import java.time.Instant;

/**
 * The result of a consistency check: the counters of a resource and the totals of its rows, at one
 * moment.
 *
 * @param inconsistentSince when the resource was marked as inconsistent, or null if it accepts
 *     writes
 * @param misplaced envelopes or messages that are not found because their position in the resource
 *     is wrong
 * @param leftBodies bodies of messages that are finished or do not exist
 * @param missingBodies messages without a body. Each becomes a dead letter when a consumer asks for
 *     it, so the resource still accepts writes
 * @param rowsRead how many rows the comparison read
 */
public record CounterComparison<F extends ResourceTotals<F>>(
    String domain,
    String name,
    Instant inconsistentSince,
    F counters,
    F rows,
    long misplaced,
    long leftBodies,
    long missingBodies,
    long rowsRead) {
  boolean isMarked() {
    return inconsistentSince != null;
  }

  public boolean isConsistent() {
    return counters.matches(rows) && misplaced == 0 && leftBodies == 0;
  }

  /** Returns true if the resource accepts no writes, or should accept none. */
  public boolean needsRepair() {
    return isMarked() || !isConsistent();
  }

  CounterComparison<F> markedAt(Instant instant) {
    return new CounterComparison<>(
        domain, name, instant, counters, rows, misplaced, leftBodies, missingBodies, rowsRead);
  }
}

package io.restante.scheduling.schedule.plan;

/**
 * An endless, ascending sequence of times, in seconds since 1970. A sequence of local times counts
 * as if its zone were UTC. All bounds are inclusive.
 */
interface TimeSequence {
  /** Returns the first time that is not before this one. */
  long ceiling(long time);

  /** Returns the last time that is not after this one. */
  long floor(long time);

  /**
   * Counts the times between the bounds. The range is empty if {@code last} is {@code first - 1}.
   */
  long count(long first, long last);

  /** Returns true if this time is in the sequence only because a clock change has moved it. */
  default boolean isMoved(long time) {
    return false;
  }
}

package io.restante.platform.time;

import java.time.Instant;

/**
 * The time of this node and that of the database, at one moment. If the clocks agree, or were not
 * compared yet, all times are that of the node.
 *
 * @param now the one of the two times by which the node works: see {@link ExpiryClock}
 * @param agrees whether the clocks are known to agree
 */
public record ClockReading(Instant now, Instant node, Instant database, boolean agrees) {
  /** Returns a reading of clocks that agree. */
  public static ClockReading agreed(Instant now) {
    return new ClockReading(now, now, now, true);
  }

  /**
   * Returns the time by which items are deleted because of their age. While the clocks differ, it
   * is so early that no item is old.
   */
  public Instant deletionTime() {
    return agrees ? now : Instant.EPOCH;
  }

  /**
   * Returns the time by which tokens end and expired items are withheld. A node that follows a
   * database whose clock is behind must not accept them again.
   */
  public Instant expiryTime() {
    return node.isAfter(now) ? node : now;
  }

  /**
   * Returns the time from which the life of a new item or the memory of a finished one counts, so
   * that neither clock cuts it.
   */
  public Instant laterTime() {
    return database.isAfter(node) ? database : node;
  }

  /** Returns a time that has passed by both clocks. */
  public Instant earlierTime() {
    return database.isBefore(node) ? database : node;
  }
}

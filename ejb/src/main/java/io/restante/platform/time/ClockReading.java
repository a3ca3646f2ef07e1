package io.restante.platform.time;

import java.time.Instant;

/**
 * The time of this node and that of the database, at one moment.
 *
 * @param now the time of this node. It ends leases and delays, and withholds expired items
 * @param database the same as {@code now} if the clocks agree, or were not compared yet
 * @param agrees whether the clocks are known to agree
 */
public record ClockReading(Instant now, Instant database, boolean agrees) {
  /**
   * Returns the time by which items are deleted because of their age. While the clocks differ, it
   * is so early that no item is old.
   */
  public Instant deletionTime() {
    return agrees ? now : Instant.EPOCH;
  }

  /** Returns the time from which the life of a new item counts, so that neither clock cuts it. */
  public Instant laterTime() {
    return database.isAfter(now) ? database : now;
  }

  /** Returns a time that has passed by both clocks. */
  public Instant earlierTime() {
    return database.isBefore(now) ? database : now;
  }
}

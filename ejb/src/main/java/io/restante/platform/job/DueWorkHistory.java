package io.restante.platform.job;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/** The last measured ages of the oldest due work of a task. */
final class DueWorkHistory {
  private static final Duration OLD = Duration.ofMinutes(10);

  /** These measurements span a minute, so each task has had a run between them. */
  private static final int MEASUREMENTS = 7;

  private final Deque<Duration> ages = new ArrayDeque<>();

  synchronized void add(Duration age) {
    ages.add(age);
    if (ages.size() > MEASUREMENTS) {
      ages.remove();
    }
  }

  synchronized Duration last() {
    return ages.isEmpty() ? Duration.ZERO : ages.getLast();
  }

  /** Returns false for a task that catches up, as after a shorter retention or an outage. */
  synchronized boolean isOldAndGrows() {
    return ages.size() == MEASUREMENTS
        && ages.stream().allMatch(age -> age.compareTo(OLD) > 0)
        && ages.getLast().compareTo(ages.getFirst()) > 0;
  }
}

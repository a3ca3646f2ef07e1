package io.restante.queue.message;

import io.restante.queue.Subqueue;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Summarizes the round-robin order of a queue's subqueues, in column {@code queue_counter.turns}.
 * It tells a receive where to begin its search, and how many rows it can find there.
 *
 * @param subqueues the number of subqueues, each of which has a row
 * @param plain the turn of the messages with the default priority and no fairness key. They always
 *     have one
 * @param priorities the turns of each priority, from 0 on
 */
public record SubqueueTurns(long subqueues, long plain, List<PriorityTurns> priorities) {
  public static final int PRIORITIES = Subqueue.HIGHEST_PRIORITY + 1;

  /** A queue without subqueues. */
  public static final SubqueueTurns NONE =
      new SubqueueTurns(0, 0, Collections.nCopies(PRIORITIES, PriorityTurns.NONE));

  /**
   * The turns of one priority.
   *
   * @param first no turn is lower
   */
  public record PriorityTurns(long count, long first) {
    public static final PriorityTurns NONE = new PriorityTurns(0, 0);
  }

  /** Reads the column, which may be null. */
  public static SubqueueTurns read(String json) {
    if (json == null) {
      return NONE;
    }
    long[] numbers =
        Stream.of(json.substring(1, json.length() - 1).split(",", -1))
            .mapToLong(Long::parseLong)
            .toArray();
    return new SubqueueTurns(
        numbers[0],
        numbers[1],
        IntStream.rangeClosed(1, PRIORITIES)
            .mapToObj(i -> new PriorityTurns(numbers[2 * i], numbers[2 * i + 1]))
            .toList());
  }

  /** Returns the value of the column: null if there are no subqueues. */
  public String json() {
    return subqueues == 0
        ? null
        : priorities.stream()
            .map(turns -> turns.count() + "," + turns.first())
            .collect(Collectors.joining(",", "[" + subqueues + "," + plain + ",", "]"));
  }
}

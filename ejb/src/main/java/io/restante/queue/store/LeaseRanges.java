package io.restante.queue.store;

import io.restante.engine.resource.ResourceKind;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import jakarta.persistence.EntityManager;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The ranges of sequences in which a queue can have leased messages, in ascending order.
 *
 * <p>Each lease has a {@link MessageTimer} for its end, unless a prepared commit has pinned it. So
 * these rows find the leases without an index. The ranges can have other messages too: a timer
 * outlives its lease, and delays and times to live also have timers.
 */
final class LeaseRanges {
  /** The ranges that one statement searches. */
  private static final int BATCH_SIZE = 32;

  /** With more timers, the messages are searched without them. */
  private static final int MAX_TIMERS = 10_000;

  /** The longest lease of any queue, and an hour for clocks that differ. */
  private static final Duration HORIZON = Duration.ofHours(13);

  /** One statement reads both tables, so it misses no lease that becomes a pin meanwhile. */
  private static final SqlStatement TIMERS_AND_PINS =
      SqlStatement.numbered(
          """
          (SELECT first_sequence, last_sequence FROM queue_timer FORCE INDEX (PRIMARY)
            WHERE queue_id = ?1 AND due_at <= ?2 LIMIT ?3)
          UNION ALL (SELECT pinned, pinned FROM prepared_part
            WHERE kind = ?4 AND resource_id = ?1 AND pinned IS NOT NULL LIMIT ?3)
          """);

  private static final SqlStatement BODIES =
      new SqlStatement(
          "SELECT b.sequence FROM queue_body b FORCE INDEX (PRIMARY) WHERE b.queue_id = ?"
              + " AND (FALSE%s)".formatted(" OR b.sequence BETWEEN ? AND ?".repeat(BATCH_SIZE))
              + " ORDER BY b.sequence LIMIT ?");

  private final EntityManager entities;
  private final long queueId;
  private final Deque<Range> ahead = new ArrayDeque<>();
  private long position;

  private record Range(long first, long last) {}

  private LeaseRanges(EntityManager entities, long queueId, List<Range> ranges, long after) {
    this.entities = entities;
    this.queueId = queueId;
    for (Range next : ranges.stream().sorted(Comparator.comparingLong(Range::first)).toList()) {
      if (ahead.isEmpty() || next.first() > ahead.getLast().last() + 1) {
        ahead.add(next);
      } else {
        Range before = ahead.removeLast();
        ahead.add(new Range(before.first(), Math.max(before.last(), next.last())));
      }
    }
    advanceTo(after);
  }

  /** Reads the ranges after a sequence, without locks. Returns nothing if they are too many. */
  static Optional<LeaseRanges> read(EntityManager entities, long queueId, long after, Instant now) {
    List<Range> ranges =
        TIMERS_AND_PINS.list(
            entities,
            row -> new Range(row.number(), row.number()),
            queueId,
            now.plus(HORIZON),
            MAX_TIMERS,
            ResourceKind.QUEUE.name());
    return ranges.size() < MAX_TIMERS
        ? Optional.of(new LeaseRanges(entities, queueId, ranges, after))
        : Optional.empty();
  }

  boolean hasNext() {
    return !ahead.isEmpty();
  }

  /** Returns the sequence up to which {@link #next} has looked. */
  long position() {
    return position;
  }

  /** Returns the sequences of the next unfinished messages in the ranges. There may be none. */
  List<Long> next(int limit) {
    List<Range> batch = ahead.stream().limit(BATCH_SIZE).toList();
    List<Object> parameters = new ArrayList<>(List.of(queueId));
    for (int i = 0; i < BATCH_SIZE; i++) {
      // The last range is repeated, so that the statement always has the same text.
      Range range = batch.get(Math.min(i, batch.size() - 1));
      parameters.add(Math.max(range.first(), position + 1));
      parameters.add(range.last());
    }
    parameters.add(limit);
    List<Long> found = BODIES.list(entities, ResultRow::number, parameters.toArray());
    advanceTo(found.size() == limit ? found.getLast() : batch.getLast().last());
    return found;
  }

  private void advanceTo(long sequence) {
    position = sequence;
    while (!ahead.isEmpty() && ahead.getFirst().last() <= sequence) {
      ahead.removeFirst();
    }
  }
}

package io.restante.queue.store;

import io.restante.platform.database.JsonList;
import io.restante.queue.message.MessageKey;
import jakarta.json.stream.JsonGenerator;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A time at which a range of a queue's messages must be checked, for example because a lease or a
 * delay ends.
 */
public record MessageTimer(long queueId, Instant dueAt, long first, long last) {
  /** The most sequences between two messages of one timer. The search reads them, too. */
  private static final long MAX_SEQUENCE_GAP = 20;

  private static final Comparator<MessageTimer> BY_SEQUENCE =
      Comparator.comparingLong(MessageTimer::queueId)
          .thenComparing(MessageTimer::dueAt)
          .thenComparingLong(MessageTimer::first);

  /** Joins timers for the same time whose messages are near each other. */
  public static List<MessageTimer> join(Collection<MessageTimer> timers) {
    List<MessageTimer> joined = new ArrayList<>();
    for (MessageTimer next : timers.stream().sorted(BY_SEQUENCE).toList()) {
      int end = joined.size() - 1;
      if (end >= 0 && joined.get(end).isNear(next)) {
        joined.set(end, joined.get(end).to(next.last));
      } else {
        joined.add(next);
      }
    }
    return joined;
  }

  /**
   * Joins timers of one queue that are for several messages, whatever their times. So a search
   * needs few statements.
   */
  static List<MessageTimer> ranges(Collection<MessageTimer> timers) {
    return join(
        timers.stream()
            .filter(timer -> !timer.isForOne())
            .map(timer -> new MessageTimer(timer.queueId, Instant.MAX, timer.first, timer.last))
            .toList());
  }

  boolean isForOne() {
    return first == last;
  }

  /** Returns the number of its sequences. */
  long size() {
    return last - first + 1;
  }

  Stream<MessageKey> keys() {
    return LongStream.rangeClosed(first, last)
        .mapToObj(sequence -> new MessageKey(queueId, sequence));
  }

  private boolean isNear(MessageTimer next) {
    return queueId == next.queueId
        && dueAt.equals(next.dueAt)
        && next.first - last <= MAX_SEQUENCE_GAP;
  }

  private MessageTimer to(long sequence) {
    return new MessageTimer(queueId, dueAt, first, Math.max(last, sequence));
  }

  void writeTo(JsonGenerator json) {
    json.writeStartArray().write(queueId);
    JsonList.write(json, dueAt).write(first).write(last).writeEnd();
  }
}

package io.restante.queue.service;

import io.restante.engine.body.EncryptedBody;
import io.restante.platform.database.UnionAllQuery;
import io.restante.platform.list.ListChunks;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.MessageChangeSet;
import io.restante.queue.store.TimerStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Reads due timers and next messages for all queues of a batch together, before its first command.
 * These reads cover the needs of a queue with little traffic, so the number of statements does not
 * grow with the queues. Each queue reads the rest with statements of its own.
 */
record MultiQueueReader(QueueStores stores, MessageChangeSet changes, Instant now) {
  /** If the receives of a queue want more messages, they are worth a statement of their own. */
  private static final int MAX_MESSAGES_PER_QUEUE = 16;

  /** The most bytes of all bodies that are read together. */
  private static final int MAX_BODY_BYTES = 1 << 20;

  /** Applies the due transitions of the queues that have few. */
  void sweep(Collection<LockedQueue> queues) {
    List<LockedQueue> due =
        queues.stream().filter(queue -> queue.counters().starts().isDue(now)).toList();
    if (due.size() < 2) {
      return;
    }
    changes.write();
    for (List<LockedQueue> part : ListChunks.of(due, UnionAllQuery.MAX_PARTS)) {
      Map<Long, Instant> firstTimers = new LinkedHashMap<>();
      part.forEach(queue -> firstTimers.put(id(queue), queue.counters().starts().firstTimer()));
      Map<Long, TimerStore.DueMessages> taken = stores.timers().takeFew(firstTimers, now);
      part.forEach(
          queue -> Optional.ofNullable(taken.get(id(queue))).ifPresent(queue.timers()::apply));
    }
  }

  /**
   * Reads the next messages in the order of arrival into the caches that lack them.
   *
   * @param wanted how many messages the receives of each queue want together
   */
  void readUnread(Map<LockedQueue, Integer> wanted) {
    List<Range> ranges = new ArrayList<>();
    wanted.forEach((queue, messages) -> Range.of(queue, messages).ifPresent(ranges::add));
    if (ranges.size() < 2) {
      return;
    }
    changes.write();
    List<MessageKey> keys = ranges.stream().flatMap(range -> range.keys().stream()).toList();
    Map<MessageKey, EncryptedBody> bodies = new HashMap<>();
    stores
        .messages()
        .withBodies(keys, MAX_BODY_BYTES / keys.size())
        .forEach(read -> bodies.put(changes.track(read.message()).key(), read.body()));
    ranges.forEach(range -> remember(range, bodies));
  }

  private void remember(Range range, Map<MessageKey, EncryptedBody> bodies) {
    LockedQueue queue = range.queue();
    List<QueueMessage> unread =
        range.keys().stream()
            .flatMap(key -> changes.find(key).stream())
            .filter(queue.recorder().index()::isUnread)
            .toList();
    Long rest = range.end() < queue.counters().nextSequence() ? range.end() : null;
    queue
        .memory()
        .takeUnread(unread, message -> Optional.ofNullable(bodies.get(message.key())), rest);
  }

  private static long id(LockedQueue queue) {
    return queue.counters().queueId();
  }

  /**
   * The sequences at which the next messages of a queue probably are.
   *
   * @param end the first sequence behind them
   */
  private record Range(LockedQueue queue, long first, long end) {
    static Optional<Range> of(LockedQueue queue, int messages) {
      long last = queue.counters().nextSequence();
      return queue
          .memory()
          .unknownFrom(queue.counters().starts().nextUnread())
          .filter(first -> first < last && messages <= MAX_MESSAGES_PER_QUEUE)
          .filter(first -> !queue.recorder().index().unreadMayHavePlaces())
          .map(first -> new Range(queue, first, Math.min(last, first + messages)));
    }

    List<MessageKey> keys() {
      return LongStream.range(first, end)
          .mapToObj(sequence -> new MessageKey(id(queue), sequence))
          .toList();
    }
  }
}

package io.restante.queue.replace;

import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.message.ReplacementTerms;
import io.restante.queue.store.MessageChangeSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Implements last-value queues and replace keys, for all queues of a transaction. Invariant: no
 * message stays waiting if a newer waiting message can replace it. This class tells the queue which
 * messages to cancel to keep the invariant.
 *
 * <p>The table changes only in {@link #write}, after the last command.
 */
public final class LastValueIndex {
  /** Each send reads the messages of all senders with its key. */
  static final int MAX_WAITING_PER_KEY = 100;

  private static final Comparator<QueueMessage> BY_AGE =
      Comparator.comparing((QueueMessage message) -> message.replacement().rank())
          .thenComparingLong(QueueMessage::sequence);

  private final LastValueStore store;
  private final MessageChangeSet changes;
  private final Map<ReplaceKey, List<QueueMessage>> stored = new HashMap<>();

  /** The messages that need a row. The lists are immutable, so a savepoint can keep them. */
  private final Map<ReplaceKey, List<QueueMessage>> added = new LinkedHashMap<>();

  private final Map<MessageKey, QueueMessage> removed = new LinkedHashMap<>();

  public LastValueIndex(LastValueStore store, MessageChangeSet changes) {
    this.store = store;
    this.changes = changes;
  }

  public void addToSavepoint(UnitOfWorkSavepoint savepoint) {
    savepoint.keep(added);
    savepoint.keep(removed);
  }

  /** Reads the messages of the keys that are not known yet, with one statement. */
  public void read(Collection<ReplaceKey> keys) {
    List<ReplaceKey> unknown =
        keys.stream().filter(key -> !stored.containsKey(key)).distinct().toList();
    if (unknown.isEmpty()) {
      return;
    }
    unknown.forEach(key -> stored.put(key, new ArrayList<>()));
    store.read(unknown).stream()
        .filter(message -> message.replacement() != null)
        .forEach(message -> stored.get(ReplaceKey.of(message)).add(message));
  }

  /** Returns the messages that a new one replaces. */
  public List<QueueMessage> replacedBy(long queueId, MessageTerms terms) {
    return waiting(queueId, terms).stream()
        .filter(older -> replaces(terms.replacement(), terms.orderingKey(), older))
        .toList();
  }

  /**
   * Requires that a new message may have its replace key.
   *
   * @throws RestanteException CONFLICT if it would replace a message with another ordering key;
   *     RESOURCE_EXHAUSTED if too many messages of other senders have the key
   */
  public void requireUsableKey(long queueId, MessageTerms terms) {
    int beside = 0;
    for (QueueMessage older : waiting(queueId, terms)) {
      if (!terms.replacement().covers(older)) {
        beside++;
      } else if (!Objects.equals(terms.orderingKey(), older.orderingKey())) {
        throw new RestanteException(
            ErrorCode.CONFLICT,
            "A message with this replaceKey and another orderingKey waits. Use the same orderingKey for both.");
      }
    }
    if (beside >= MAX_WAITING_PER_KEY) {
      throw new RestanteException(
          ErrorCode.RESOURCE_EXHAUSTED,
          "%d messages of other senders wait with this replaceKey. Give each sender its own keys."
              .formatted(beside),
          Duration.ofSeconds(1));
    }
  }

  /**
   * Returns the messages to cancel after one has begun to wait. It may be among them, if it has
   * returned from a lease, or if a send has overtaken its prepared commit.
   */
  public List<QueueMessage> outdatedAfter(QueueMessage message) {
    List<QueueMessage> all = waiting(ReplaceKey.of(message));
    return all.stream()
        .filter(
            older ->
                all.stream()
                    .anyMatch(
                        newer ->
                            BY_AGE.compare(newer, older) > 0
                                && replaces(newer.replacement(), newer.orderingKey(), older)))
        .toList();
  }

  /** Reads the keys of the deferred values among due messages, with one statement. */
  public void readForDue(List<QueueMessage> due) {
    read(due.stream().filter(QueueMessage::isDeferredValue).map(ReplaceKey::of).toList());
  }

  /**
   * Returns a deferred value that has become ready, with its key in effect. A timer can be late, so
   * it ranks below the values that have come since its time. If its key is full, it stays a usual
   * message.
   */
  public QueueMessage activated(QueueMessage ready, Instant dueAt) {
    List<QueueMessage> others = waiting(ReplaceKey.of(ready));
    if (others.stream()
            .filter(
                other ->
                    !ready.replacement().covers(other)
                        || !Objects.equals(ready.orderingKey(), other.orderingKey()))
            .count()
        >= MAX_WAITING_PER_KEY) {
      return ready;
    }
    long rank =
        others.stream()
            .filter(other -> isNewer(other, ready, dueAt))
            .mapToLong(newer -> newer.replacement().rank() - 1)
            .min()
            .orElse(ready.place() + 1);
    return ready.withTerms(ready.expiresAt(), ready.replacement().activated(rank, dueAt));
  }

  private static boolean isNewer(QueueMessage other, QueueMessage ready, Instant dueAt) {
    Instant chainSince = other.replacement().chainSince();
    Instant since = chainSince.isAfter(other.enqueuedAt()) ? chainSince : other.enqueuedAt();
    return since.isAfter(dueAt) || (since.equals(dueAt) && other.sequence() > ready.sequence());
  }

  /** Notes that a message with a replace key begins to wait. */
  public void add(QueueMessage message) {
    if (removed.remove(message.key()) == null) {
      ReplaceKey key = ReplaceKey.of(message);
      added.put(key, Stream.concat(added(key).stream(), Stream.of(message)).toList());
    }
  }

  /** Notes that a message with a replace key no longer waits. */
  public void remove(QueueMessage message) {
    ReplaceKey key = ReplaceKey.of(message);
    List<QueueMessage> others =
        added(key).stream().filter(other -> other.sequence() != message.sequence()).toList();
    if (others.size() < added(key).size()) {
      added.put(key, others);
    } else {
      removed.put(message.key(), message);
    }
  }

  public void write() {
    if (!removed.isEmpty() || !added.isEmpty()) {
      store.write(
          List.copyOf(removed.values()), added.values().stream().flatMap(List::stream).toList());
    }
  }

  private static boolean replaces(ReplacementTerms newer, String orderingKey, QueueMessage older) {
    return newer.covers(older)
        && (newer.rank() == null || newer.rank() >= older.replacement().rank())
        && Objects.equals(orderingKey, older.orderingKey());
  }

  private List<QueueMessage> waiting(long queueId, MessageTerms terms) {
    return !ReplacementTerms.isActive(terms.replacement())
        ? List.of()
        : waiting(new ReplaceKey(queueId, terms.replacement().key()));
  }

  private List<QueueMessage> waiting(ReplaceKey key) {
    read(List.of(key));
    return Stream.concat(stored.get(key).stream(), added(key).stream())
        .map(changes::track)
        .filter(QueueMessage::isReplaceable)
        .sorted(Comparator.comparingLong(QueueMessage::sequence))
        .toList();
  }

  private List<QueueMessage> added(ReplaceKey key) {
    return added.getOrDefault(key, List.of());
  }
}

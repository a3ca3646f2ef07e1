package io.restante.queue.subqueue;

import io.restante.platform.database.ResultRow;
import io.restante.queue.Subqueue;
import io.restante.queue.message.QueueMessage;
import java.sql.SQLException;

/**
 * Tracks a subqueue: the messages of a queue with the same priority and fairness key. It is a row
 * of table {@code subqueue}, with the changes of a transaction.
 */
final class SubqueueRow {
  private final Subqueue name;
  private final LazySortedSet<QueueMessage> ready;
  private boolean stored;
  private long inFlight;
  private Long turn;

  /** Creates a subqueue without messages. */
  SubqueueRow(Subqueue name) {
    this.name = name;
    this.ready = new LazySortedSet<>(0, 0);
    this.stored = false;
  }

  /** Reads the next columns: fairness key, priority, ready, first place, in flight and turn. */
  SubqueueRow(ResultRow row) throws SQLException {
    name = SubqueueStore.name(row);
    ready = new LazySortedSet<>(row.number(), row.number());
    inFlight = row.number();
    turn = row.numberOrNull();
    stored = true;
  }

  Subqueue name() {
    return name;
  }

  /** Returns the messages that can be leased, by their places. */
  LazySortedSet<QueueMessage> ready() {
    return ready;
  }

  long inFlight() {
    return inFlight;
  }

  void addInFlight(int messages) {
    inFlight += messages;
  }

  /** Returns null if the subqueue has no turn. */
  Long turn() {
    return turn;
  }

  void turn(Long next) {
    turn = next;
  }

  void written() {
    stored = true;
    ready.written();
  }

  boolean isStored() {
    return stored;
  }

  boolean isEmpty() {
    return ready.size() == 0 && inFlight == 0;
  }
}

package io.restante.queue.store;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.queue.MessageState;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.QueueMessage;
import jakarta.persistence.PersistenceException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tracks the messages that a transaction has read, in all its queues, and buffers their changes
 * until they are written. There is one statement for each kind of change.
 */
public final class MessageChangeSet {
  /** The SQL state of transactions that are repeated. */
  private static final String RETRY_SQL_STATE = "40001";

  private final MessageStore messages;
  private final MessagePlaceStore places;
  private final TimerStore timers;
  private final Map<MessageKey, QueueMessage> present = new HashMap<>();
  private final Map<MessageKey, EncryptedBody> added = new LinkedHashMap<>();
  private final Set<MessageKey> changed = new LinkedHashSet<>();
  private final Set<MessageKey> deleted = new LinkedHashSet<>();
  private final Set<MessageKey> withoutExpiry = new LinkedHashSet<>();
  private final Set<MessageKey> activated = new LinkedHashSet<>();
  private final Rows<MessagePlace> placeRows = new Rows<>();
  private final Rows<OrderingKeyPlace> keyRows = new Rows<>();
  private final List<MessageTimer> timerRows = new ArrayList<>();
  private final List<MessageTimer> separateTimers = new ArrayList<>();
  private final List<MessageTimer> deletedTimers = new ArrayList<>();

  public MessageChangeSet(MessageStore messages, MessagePlaceStore places, TimerStore timers) {
    this.messages = messages;
    this.places = places;
    this.timers = timers;
  }

  /** The rows of a table that this transaction inserts and deletes. */
  private static final class Rows<T> {
    private final Set<T> inserted = new LinkedHashSet<>();
    private final Set<T> deleted = new LinkedHashSet<>();

    void insert(T row) {
      if (!deleted.remove(row)) {
        inserted.add(row);
      }
    }

    void delete(T row) {
      if (!inserted.remove(row)) {
        deleted.add(row);
      }
    }

    void addToSavepoint(UnitOfWorkSavepoint savepoint) {
      savepoint.keep(inserted);
      savepoint.keep(deleted);
    }

    void clear() {
      inserted.clear();
      deleted.clear();
    }
  }

  public void addToSavepoint(UnitOfWorkSavepoint savepoint) {
    savepoint.keep(present);
    savepoint.keep(added);
    savepoint.keep(changed);
    savepoint.keep(withoutExpiry);
    savepoint.keep(activated);
    savepoint.keep(deleted);
    placeRows.addToSavepoint(savepoint);
    keyRows.addToSavepoint(savepoint);
    savepoint.keep(timerRows);
    savepoint.keep(separateTimers);
  }

  /** Returns a message that was read, with the changes of this transaction. */
  public QueueMessage track(QueueMessage read) {
    QueueMessage earlier = present.putIfAbsent(read.key(), read);
    return earlier == null ? read : earlier;
  }

  /** Replaces a message by its locked row, unless it has changes that are not written yet. */
  void trackLocked(QueueMessage locked) {
    if (!changed.contains(locked.key())) {
      present.put(locked.key(), locked);
    }
  }

  /** Returns a message that this transaction has read. */
  public Optional<QueueMessage> find(MessageKey key) {
    return Optional.ofNullable(present.get(key));
  }

  /** Returns true if this transaction has added the message, and not written it yet. */
  public boolean isNew(QueueMessage message) {
    return added.containsKey(message.key());
  }

  /** Returns the body of a message, also of a new one. Returns nothing if it was deleted. */
  public Optional<EncryptedBody> body(QueueMessage message) {
    return Optional.ofNullable(bodies(List.of(message.key())).get(message.key()));
  }

  /** Returns the bodies that exist, also those of new messages. */
  public Map<MessageKey, EncryptedBody> bodies(Collection<MessageKey> keys) {
    Map<MessageKey, EncryptedBody> found =
        new HashMap<>(
            messages.bodies(keys.stream().filter(key -> !added.containsKey(key)).toList()));
    keys.stream().filter(added::containsKey).forEach(key -> found.put(key, added.get(key)));
    return found;
  }

  public void add(QueueMessage message, EncryptedBody body) {
    present.put(message.key(), message);
    added.put(message.key(), body);
  }

  public void change(QueueMessage message) {
    QueueMessage before = present.put(message.key(), message);
    if (!added.containsKey(message.key())) {
      changed.add(message.key());
      if (message.isParkedByExpiry()
          || (before != null && before.expiresAt() != null && message.expiresAt() == null)) {
        withoutExpiry.add(message.key());
      }
      if (before != null && before.isDeferredValue() && message.isReplaceable()) {
        activated.add(message.key());
      }
    }
  }

  /** Deletes a finished message. */
  void delete(QueueMessage message) {
    deleted.add(message.key());
  }

  void insert(MessagePlace place) {
    placeRows.insert(place);
  }

  void delete(MessagePlace place) {
    placeRows.delete(place);
  }

  void insert(OrderingKeyPlace place) {
    keyRows.insert(place);
  }

  void delete(OrderingKeyPlace place) {
    keyRows.delete(place);
  }

  void insert(MessageTimer timer) {
    timerRows.add(timer);
  }

  /**
   * Adds a timer that joins no range. The search in a range finds no finished messages, and no new
   * ones that are outside their groups.
   */
  void insertAlone(MessageTimer timer) {
    separateTimers.add(timer);
  }

  /** Deletes a timer, also one of this transaction. Only for the end of the transaction. */
  void delete(MessageTimer timer) {
    deletedTimers.add(timer);
  }

  /**
   * Writes the changes that affect which messages can be leased. Acknowledgements do not, because
   * their messages were leased. They are written together with the next leases, in one statement.
   */
  public void writeDeliverable() {
    insertAdded();
    if (!placeRows.inserted.isEmpty()
        || changed.stream().anyMatch(key -> present.get(key).state() != MessageState.ACKED)) {
      write();
    }
  }

  /**
   * Writes all changes, so that later reads see them. If a message is not in the database any more,
   * or has an unknown mark, the transaction is repeated, and reads everything.
   */
  public void write() {
    insertAdded();
    List<QueueMessage> updated = changed.stream().map(present::get).toList();
    changed.clear();
    if (messages.update(updated) != updated.size()) {
      throw new PersistenceException(
          new SQLTransactionRollbackException(
              "The messages have changed, but their queue has no new stamp.", RETRY_SQL_STATE));
    }
    messages.removeExpiry(withoutExpiry);
    withoutExpiry.clear();
    messages.activateKeys(activated.stream().map(present::get).toList());
    activated.clear();
    messages.deleteBodies(
        updated.stream()
            .filter(message -> message.state().isTerminal())
            .map(QueueMessage::key)
            .toList());
    messages.delete(deleted);
    deleted.clear();
    places.deletePlaces(placeRows.deleted);
    places.insertPlaces(placeRows.inserted);
    placeRows.clear();
    places.deleteKeys(keyRows.deleted);
    places.insertKeys(keyRows.inserted);
    keyRows.clear();
    writeTimers();
  }

  private void writeTimers() {
    timers.insert(
        Stream.concat(MessageTimer.join(timerRows).stream(), separateTimers.stream()).toList());
    timers.delete(deletedTimers);
    timerRows.clear();
    separateTimers.clear();
    deletedTimers.clear();
  }

  private void insertAdded() {
    List<QueueMessage> inserted = added.keySet().stream().map(present::get).toList();
    // A new message may already be replaced or expired.
    inserted.stream()
        .filter(message -> message.state().isTerminal())
        .forEach(message -> added.remove(message.key()));
    messages.insert(inserted, added);
    added.clear();
  }
}

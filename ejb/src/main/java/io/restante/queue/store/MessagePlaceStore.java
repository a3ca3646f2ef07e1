package io.restante.queue.store;

import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.queue.message.QueueMessage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Stores the order of messages, in the tables {@code queue_place} (clustered by queue, state and
 * place) and {@code queue_order} (clustered by queue, ordering key and place). Transactions write
 * them after they have locked the queue ({@link QueueStore}).
 */
@ApplicationScoped
public class MessagePlaceStore {
  private static final BulkInsert<MessagePlace> INSERT_PLACES =
      new BulkInsert<>(
          "INSERT INTO queue_place (queue_id, state, place, sequence) VALUES (?, ?, ?, ?)",
          MessagePlace::bindTo);

  private static final SqlStatement DELETE_PLACES =
      new SqlStatement(
          """
          DELETE p FROM JSON_TABLE(?, '$[*]' COLUMNS (
            queue_id BIGINT PATH '$[0]', state TINYINT PATH '$[1]',
            place BIGINT PATH '$[2]', sequence BIGINT PATH '$[3]')) k
            STRAIGHT_JOIN queue_place p FORCE INDEX (PRIMARY) ON p.queue_id = k.queue_id
              AND p.state = k.state AND p.place = k.place AND p.sequence = k.sequence
          """);

  private static final BulkInsert<OrderingKeyPlace> INSERT_KEYS =
      new BulkInsert<>(
          "INSERT INTO queue_order (queue_id, ordering_key, place, sequence) VALUES (?, ?, ?, ?)",
          OrderingKeyPlace::bindTo);

  private static final SqlStatement DELETE_KEYS =
      new SqlStatement(
          """
          DELETE o FROM JSON_TABLE(?, '$[*]' COLUMNS (
            queue_id BIGINT PATH '$[0]',
            ordering_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[1]',
            place BIGINT PATH '$[2]', sequence BIGINT PATH '$[3]')) k
            STRAIGHT_JOIN queue_order o FORCE INDEX (PRIMARY) ON o.queue_id = k.queue_id
              AND o.ordering_key = k.ordering_key AND o.place = k.place AND o.sequence = k.sequence
          """);

  /**
   * Reads one row of {@code queue_order} for each ordering key, however many messages the key has.
   * MIN, or a join, would read all of them.
   */
  private static final SqlStatement READY_HEADS =
      MessageStore.messages(
          """
          JSON_TABLE(?, '$[*]' COLUMNS (
            ordering_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$')) k
            STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)
              ON m.queue_id = ? AND m.sequence = (
                SELECT o.sequence FROM queue_order o FORCE INDEX (PRIMARY)
                  WHERE o.queue_id = ? AND o.ordering_key = k.ordering_key
                  ORDER BY o.queue_id, o.ordering_key, o.place LIMIT 1)
            LEFT JOIN queue_place p FORCE INDEX (PRIMARY) ON p.queue_id = m.queue_id
              AND p.state = m.state AND p.place = m.place AND p.sequence = m.sequence
            WHERE m.state = 1 AND p.sequence IS NULL
          """);

  private static final SqlStatement HEADS =
      new SqlStatement(
          """
          SELECT (SELECT o.sequence FROM queue_order o FORCE INDEX (PRIMARY)
            WHERE o.queue_id = ? AND o.ordering_key = k.ordering_key
            ORDER BY o.queue_id, o.ordering_key, o.place LIMIT 1)
          FROM JSON_TABLE(?, '$[*]' COLUMNS (
            ordering_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$')) k
          """);

  private static final SqlStatement HEAD =
      MessageStore.messages(
          "queue_order o FORCE INDEX (PRIMARY) STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)"
              + " ON m.queue_id = o.queue_id AND m.sequence = o.sequence"
              + " WHERE o.queue_id = ? AND o.ordering_key = ? ORDER BY o.place LIMIT 1");

  private static final SqlStatement DEAD_LETTERS =
      MessageStore.messages(
          "queue_place p FORCE INDEX (PRIMARY) STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)"
              + " ON m.queue_id = p.queue_id AND m.sequence = p.sequence"
              + " WHERE p.queue_id = ? AND p.state = 4 AND p.place > ? AND p.place <= ?"
              + " ORDER BY p.place LIMIT ?");

  @PersistenceContext private EntityManager entities;

  public void insertPlaces(Collection<MessagePlace> places) {
    INSERT_PLACES.run(entities, places);
  }

  public void deletePlaces(Collection<MessagePlace> places) {
    if (!places.isEmpty()) {
      DELETE_PLACES.execute(entities, JsonList.of(places, MessagePlace::writeTo));
    }
  }

  public void insertKeys(Collection<OrderingKeyPlace> keys) {
    INSERT_KEYS.run(entities, keys);
  }

  public void deleteKeys(Collection<OrderingKeyPlace> keys) {
    if (!keys.isEmpty()) {
      DELETE_KEYS.execute(entities, JsonList.of(keys, OrderingKeyPlace::writeTo));
    }
  }

  /**
   * Returns the first message of each ordering key, if it is ready but has no row in {@code
   * queue_place}.
   */
  public List<QueueMessage> readyHeads(long queueId, Collection<String> orderingKeys) {
    return READY_HEADS.list(
        entities,
        MessageStore::message,
        JsonList.of(orderingKeys, (key, json) -> json.write(key)),
        queueId,
        queueId);
  }

  /** Returns the sequences of the first messages of ordering keys. */
  public Set<Long> heads(long queueId, Collection<String> orderingKeys) {
    return Set.copyOf(
        HEADS.list(
            entities,
            ResultRow::number,
            queueId,
            JsonList.of(orderingKeys, (key, json) -> json.write(key))));
  }

  /** Returns the first message of an ordering key. */
  public Optional<QueueMessage> head(long queueId, String orderingKey) {
    return HEAD.list(entities, MessageStore::message, queueId, orderingKey).stream().findFirst();
  }

  /**
   * Returns dead letters in the order in which they were parked.
   *
   * @param last the place of the last one
   */
  public List<QueueMessage> deadLetters(long queueId, long after, long last, int limit) {
    return DEAD_LETTERS.list(entities, MessageStore::message, queueId, after, last, limit);
  }
}

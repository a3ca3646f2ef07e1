package io.restante.queue.replace;

import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.SqlStatement;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.MessageStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.stream.JsonGenerator;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.ws.rs.DELETE;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Stores the index of waiting messages by replace key: table {@code queue_replaceable}, clustered
 * by queue and replace key. Transactions read and write it after they have locked the queue. It
 * follows from the rows of the messages.
 */
@ApplicationScoped
public class LastValueStore {
  private static final String WAITING =
      "queue_message x WHERE x.queue_id = ?1 AND x.replace_key IS NOT NULL"
          + " AND x.generation = 1 AND x.state IN (0, 1)";

  /**
   * An earlier build that has run anyway may have left two messages for one row. The newer one gets
   * it.
   */
  private static final String EXPECTED_ROWS =
      "SELECT x.queue_id, x.replace_key, x.replace_sender, COALESCE(x.ordering_key, '') AS ordered,"
          + " MAX(x.sequence) AS newest FROM "
          + WAITING
          + " GROUP BY 1, 2, 3, 4";

  private static final String COLUMNS = "queue_id, replace_key, sender, ordering_key, sequence";

  /** Counts the rows that are missing or wrong. {@code ?1} is the id of the queue. */
  public static final String FAULTS =
      """
      (SELECT COUNT(*) FROM queue_replaceable w WHERE w.queue_id = ?1)
        + (SELECT COUNT(*) - 2 * COUNT(w.sequence) FROM (%s) n
          LEFT JOIN queue_replaceable w ON w.queue_id = n.queue_id AND w.replace_key = n.replace_key
            AND w.sender = n.replace_sender AND w.ordering_key = n.ordered AND w.sequence = n.newest)"""
          .formatted(EXPECTED_ROWS);

  private static final SqlStatement READ =
      MessageStore.messages(
          """
          JSON_TABLE(?, '$[*]' COLUMNS (
            queue_id BIGINT PATH '$[0]',
            replace_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[1]')) k
          STRAIGHT_JOIN queue_replaceable w FORCE INDEX (PRIMARY)
            ON w.queue_id = k.queue_id AND w.replace_key = k.replace_key
          STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)
            ON m.queue_id = w.queue_id AND m.sequence = w.sequence
          """);

  private static final String ROWS =
      """
          JSON_TABLE(?, '$[*]' COLUMNS (
            queue_id BIGINT PATH '$[0]',
            replace_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[1]',
            sender VARCHAR(36) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[2]',
            ordering_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin PATH '$[3]',
            sequence BIGINT PATH '$[4]')) k
          STRAIGHT_JOIN queue_replaceable w FORCE INDEX (PRIMARY)
            ON w.queue_id = k.queue_id AND w.replace_key = k.replace_key AND w.sender = k.sender
              AND w.ordering_key = k.ordering_key
          """;

  private static final SqlStatement DELETE =
      new SqlStatement("DELETE w FROM " + ROWS + "WHERE w.sequence = k.sequence");
  private static final SqlStatement UPDATE_SEQUENCE =
      new SqlStatement("UPDATE " + ROWS + "SET w.sequence = k.sequence");

  private static final BulkInsert<QueueMessage> INSERT =
      new BulkInsert<>(
          "INSERT INTO queue_replaceable (" + COLUMNS + ") VALUES (?, ?, ?, ?, ?)",
          (message, row) ->
              SqlStatement.bound(
                  row,
                  message.key().queueId(),
                  message.replacement().key(),
                  message.replacement().sender(),
                  orderingKey(message),
                  message.sequence()));

  @PersistenceContext private EntityManager entities;

  List<QueueMessage> read(Collection<ReplaceKey> keys) {
    return READ.list(
        entities,
        MessageStore::message,
        JsonList.of(
            keys,
            (key, json) ->
                json.writeStartArray().write(key.queueId()).write(key.key()).writeEnd()));
  }

  /** A message takes over the row of the one that it replaces, which saves a statement. */
  void write(List<QueueMessage> gone, List<QueueMessage> waiting) {
    Map<List<?>, QueueMessage> free = new LinkedHashMap<>();
    gone.forEach(message -> free.put(primaryKey(message), message));
    List<QueueMessage> passed = new ArrayList<>();
    List<QueueMessage> inserted = new ArrayList<>();
    waiting.forEach(
        message -> (free.remove(primaryKey(message)) == null ? inserted : passed).add(message));
    run(DELETE, free.values());
    run(UPDATE_SEQUENCE, passed);
    INSERT.run(entities, inserted);
  }

  private void run(SqlStatement change, Collection<QueueMessage> messages) {
    if (!messages.isEmpty()) {
      change.execute(entities, JsonList.of(messages, LastValueStore::writeRow));
    }
  }

  private static List<?> primaryKey(QueueMessage message) {
    return List.of(ReplaceKey.of(message), message.replacement().sender(), orderingKey(message));
  }

  /** Writes all rows of a locked queue again. */
  public void rebuild(long queueId) {
    new SqlStatement("DELETE FROM queue_replaceable WHERE queue_id = ?").execute(entities, queueId);
    SqlStatement.numbered("INSERT INTO queue_replaceable (" + COLUMNS + ") " + EXPECTED_ROWS)
        .execute(entities, queueId);
  }

  private static void writeRow(QueueMessage message, JsonGenerator json) {
    json.writeStartArray()
        .write(message.key().queueId())
        .write(message.replacement().key())
        .write(message.replacement().sender())
        .write(orderingKey(message))
        .write(message.sequence())
        .writeEnd();
  }

  private static String orderingKey(QueueMessage message) {
    return Objects.requireNonNullElse(message.orderingKey(), "");
  }
}

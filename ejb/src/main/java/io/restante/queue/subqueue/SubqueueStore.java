package io.restante.queue.subqueue;

import io.restante.engine.body.EncryptedBody;
import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.database.UnionAllQuery;
import io.restante.queue.Subqueue;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.MessageStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.json.stream.JsonGenerator;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.ws.rs.DELETE;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Stores the delivery order by priority and fairness key, in the tables {@code subqueue} and {@code
 * subqueue_place}. Commands use them after they have locked the queue. Each search begins at a
 * known position, and asks for no more rows than exist. So it passes no deleted rows that an open
 * snapshot keeps (ADR 53).
 */
@ApplicationScoped
public class SubqueueStore {
  private static final String KEY =
      "fairness_key VARCHAR(128) CHARACTER SET ascii COLLATE ascii_nopad_bin";
  private static final String ROWS =
      "SELECT s.fairness_key, s.priority, s.ready, s.first_place, s.in_flight, s.turn FROM ";
  private static final String OF_KEYS =
      " k STRAIGHT_JOIN subqueue s FORCE INDEX (PRIMARY)"
          + " ON s.queue_id = ?1 AND s.fairness_key = k.fairness_key";
  private static final String PLACES =
      """
      JSON_TABLE(?2, '$[*]' COLUMNS (
        %s PATH '$[0]', priority TINYINT PATH '$[1]', place BIGINT PATH '$[2]')) k
        STRAIGHT_JOIN subqueue_place p FORCE INDEX (PRIMARY) ON p.queue_id = ?1
          AND p.fairness_key = k.fairness_key AND p.priority = k.priority AND p.place = k.place
      """
          .formatted(KEY);

  private static final SqlStatement KEYS =
      SqlStatement.numbered(
          ROWS + "JSON_TABLE(?2, '$[*]' COLUMNS (" + KEY + " PATH '$'))" + OF_KEYS);
  private static final SqlStatement TURNS =
      SqlStatement.numbered(
          ROWS
              + "(SELECT fairness_key FROM subqueue FORCE INDEX (subqueue_turn)"
              + " WHERE queue_id = ?1 AND priority = ?2 AND turn >= ?3 ORDER BY turn LIMIT ?4)"
              + OF_KEYS);
  private static final SqlStatement EXISTING_PLACES =
      SqlStatement.numbered("SELECT p.place FROM " + PLACES);
  private static final SqlStatement DELETE_PLACES =
      SqlStatement.numbered("DELETE p FROM " + PLACES);
  private static final SqlStatement DELETE =
      SqlStatement.numbered(
          "DELETE s FROM JSON_TABLE(?2, '$[*]' COLUMNS ("
              + KEY
              + " PATH '$[0]', priority TINYINT PATH '$[1]'))"
              + OF_KEYS
              + " AND s.priority = k.priority");

  private static final UnionAllQuery RANGES =
      new UnionAllQuery(
          "SELECT place, sequence FROM subqueue_place FORCE INDEX (PRIMARY) WHERE queue_id = ?"
              + " AND fairness_key = ? AND priority = ? AND place >= ? ORDER BY place LIMIT ?",
          arguments(0, new Range(Subqueue.PLAIN, 0, 0)),
          union ->
              "SELECT p.place, "
                  + MessageStore.COLUMNS
                  + ", b.encryption_key, b.body FROM ("
                  + union
                  + ") p STRAIGHT_JOIN queue_message m FORCE INDEX (PRIMARY)"
                  + " ON m.queue_id = ? AND m.sequence = p.sequence"
                  + MessageStore.WITH_BODIES);

  private static final BulkInsert<QueueMessage> INSERT_PLACES =
      BulkInsert.into(
          "subqueue_place",
          List.of("queue_id", "fairness_key", "priority", "place", "sequence"),
          (message, row) -> {
            bind(message.key().queueId(), message.subqueue(), row);
            row.setLong(4, message.place());
            row.setLong(5, message.sequence());
          });
  private static final BulkInsert<Map.Entry<Long, SubqueueRow>> SAVE =
      BulkInsert.<Map.Entry<Long, SubqueueRow>>into(
              "subqueue",
              List.of(
                  "queue_id",
                  "fairness_key",
                  "priority",
                  "ready",
                  "in_flight",
                  "first_place",
                  "turn"),
              (entry, row) -> {
                SubqueueRow subqueue = entry.getValue();
                bind(entry.getKey(), subqueue.name(), row);
                row.setLong(4, subqueue.ready().size());
                row.setLong(5, subqueue.inFlight());
                row.setLong(6, subqueue.ready().first());
                row.setObject(7, subqueue.turn());
              })
          .orUpdate("ready", "in_flight", "first_place", "turn");

  @PersistenceContext private EntityManager entities;

  /** The next messages of a subqueue, from a place on. */
  public record Range(Subqueue name, long first, long rows) {}

  /**
   * A row of {@code subqueue_place} with its message.
   *
   * @param body null if it does not exist, or is larger than the limit
   */
  public record PlacedMessage(long place, QueueMessage message, EncryptedBody body) {}

  /**
   * Returns the messages of ranges, by their places.
   *
   * @param largest larger bodies are not read
   */
  public List<PlacedMessage> messages(long queueId, List<Range> ranges, long largest) {
    return RANGES
        .list(
            entities,
            row ->
                new PlacedMessage(row.number(), MessageStore.message(row), EncryptedBody.of(row)),
            ranges.stream().map(range -> arguments(queueId, range)).toList(),
            queueId,
            largest)
        .stream()
        .sorted(Comparator.comparingLong(PlacedMessage::place))
        .toList();
  }

  /** Returns all rows of these keys. */
  List<SubqueueRow> ofKeys(long queueId, Collection<String> keys) {
    return KEYS.list(
        entities, SubqueueRow::new, queueId, JsonList.of(keys, (key, json) -> json.write(key)));
  }

  /** Returns all rows of the keys that have the next turns of a priority. */
  List<SubqueueRow> turns(long queueId, int priority, long first, long limit) {
    return TURNS.list(entities, SubqueueRow::new, queueId, priority, first, limit);
  }

  /** Returns the places of those messages that have a row. */
  Set<Long> existingPlaces(long queueId, Collection<QueueMessage> messages) {
    return messages.isEmpty()
        ? Set.of()
        : Set.copyOf(EXISTING_PLACES.list(entities, ResultRow::number, queueId, places(messages)));
  }

  void writePlaces(long queueId, Collection<QueueMessage> added, Collection<QueueMessage> removed) {
    if (!removed.isEmpty()) {
      DELETE_PLACES.execute(entities, queueId, places(removed));
    }
    INSERT_PLACES.run(entities, added);
  }

  void write(long queueId, List<SubqueueRow> kept, List<SubqueueRow> gone) {
    if (!gone.isEmpty()) {
      DELETE.execute(
          entities, queueId, JsonList.of(gone, (row, json) -> start(row.name(), json).writeEnd()));
    }
    SAVE.run(entities, kept.stream().map(row -> Map.entry(queueId, row)).toList());
  }

  /** Returns the value of the column {@code fairness_key}. */
  static String key(Subqueue name) {
    return Objects.requireNonNullElse(name.fairnessKey(), "");
  }

  /** Reads the next columns: fairness key and priority. */
  static Subqueue name(ResultRow row) throws SQLException {
    String key = row.text();
    return new Subqueue(row.integer(), key.isEmpty() ? null : key);
  }

  private static List<?> arguments(long queueId, Range range) {
    return List.of(
        queueId, key(range.name()), range.name().priority(), range.first(), range.rows());
  }

  private static String places(Collection<QueueMessage> messages) {
    return JsonList.of(
        messages,
        (message, json) -> start(message.subqueue(), json).write(message.place()).writeEnd());
  }

  private static JsonGenerator start(Subqueue name, JsonGenerator json) {
    return json.writeStartArray().write(key(name)).write(name.priority());
  }

  private static void bind(long queueId, Subqueue name, PreparedStatement row) throws SQLException {
    row.setLong(1, queueId);
    row.setString(2, key(name));
    row.setInt(3, name.priority());
  }
}

package io.restante.topic.store;

import io.restante.engine.encryption.RowKey;
import io.restante.platform.database.ResultRow;
import io.restante.platform.database.SqlStatement;
import io.restante.platform.keys.KeyRing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.Optional;

/**
 * Stores the compacted part of a topic: the last removed event of each key. Table {@code
 * topic_latest} is clustered by topic and position, and has an index of keys. Rows are inserted and
 * deleted under the lock of the topic, in the transaction that updates its counters. Reads take no
 * locks.
 */
@ApplicationScoped
public class LatestEventStore {

  private static final String OF_SAME_KEY =
      " topic_latest l FORCE INDEX (topic_latest_key)"
          + " ON l.topic_id = e.topic_id AND l.event_key = e.event_key"
          + " WHERE e.topic_id = ? AND e.position >= ? AND e.position < ?";

  private static final SqlStatement REPLACEMENTS =
      new SqlStatement(
          "SELECT e.position, e.total_events, e.total_bytes, e.published_at, e.event_key,"
              + " l.body_bytes, IF(e.null_payload, 0, e.body_bytes)"
              + " FROM topic_event e FORCE INDEX (PRIMARY) LEFT JOIN"
              + OF_SAME_KEY
              + " ORDER BY e.position LIMIT ?");

  private static final SqlStatement DELETE_REPLACED =
      new SqlStatement(
          "DELETE l FROM topic_event e FORCE INDEX (PRIMARY) STRAIGHT_JOIN" + OF_SAME_KEY);

  /** A missing body becomes an empty one, so that readers see the damage and miss no key. */
  private static final SqlStatement COPY =
      new SqlStatement(
          """
          INSERT INTO topic_latest (%s, encryption_key, body)
            SELECT %s, COALESCE(b.encryption_key, ?), COALESCE(b.body, '')
              FROM (SELECT MAX(x.position) AS position FROM topic_event x FORCE INDEX (PRIMARY)
                  WHERE x.topic_id = ? AND x.position >= ? AND x.position < ?
                    AND x.event_key IS NOT NULL GROUP BY x.event_key) k
                STRAIGHT_JOIN topic_event e FORCE INDEX (PRIMARY)
                  ON e.topic_id = ? AND e.position = k.position
                LEFT JOIN topic_body b FORCE INDEX (PRIMARY)
                  ON b.topic_id = e.topic_id AND b.position = e.position
              WHERE NOT e.null_payload
          """
              .formatted(
                  String.join(", ", StoredEvent.COLUMNS),
                  SqlStatement.columns("e", StoredEvent.COLUMNS)));

  private static final String AFTER =
      " FROM topic_latest l FORCE INDEX (PRIMARY) WHERE l.topic_id = ? AND l.position > ?";
  private static final String EVENTS = SqlStatement.columns("l", StoredEvent.COLUMNS);

  private static final String LAST_REMOVED =
      "SELECT c.first_position - 1 FROM topic_counter c WHERE c.topic_id = ?";

  private static final SqlStatement WITH_OTHER_KEY =
      new SqlStatement("SELECT l.position" + AFTER + " AND l.encryption_key <> ?");
  private static final SqlStatement WITHOUT_BODIES =
      WatermarkedEvents.statement(
          LAST_REMOVED, EVENTS + ", NULL, NULL" + AFTER + " ORDER BY l.position LIMIT ?");
  private static final SqlStatement WITH_BODIES =
      WatermarkedEvents.statement(
          LAST_REMOVED, EVENTS + ", l.encryption_key, l.body" + AFTER + " AND l.position <= ?");

  private static final SqlStatement DELETE =
      new SqlStatement(
          "DELETE FROM topic_latest WHERE topic_id = ? AND event_key = ? RETURNING body_bytes");

  @PersistenceContext private EntityManager entities;
  @Inject private EncryptedEvents.Latest encrypted;
  @Inject private KeyRing keys;

  /**
   * The effect that the removal of an event has on the latest events.
   *
   * @param key null if the event has none. Then it has no effect
   * @param storedBytes the size of the event that the table has for the key, or 0
   * @param newBytes the size of the event, or 0 if it removes its key
   */
  public record Replacement(EventTotals event, String key, int storedBytes, int newBytes) {}

  /** Returns the effects of the first retained events, up to a position. */
  public List<Replacement> replacements(TopicCounters topic, long through, int limit) {
    return REPLACEMENTS.list(
        entities,
        row -> new Replacement(EventTotals.read(row), row.text(), row.integer(), row.integer()),
        topic.topicId(),
        topic.firstPosition(),
        through + 1,
        limit);
  }

  /**
   * Keeps the last event of each key in a range that this transaction removes from a locked topic.
   *
   * @param end the position after the range
   */
  public void keep(long topicId, long first, long end) {
    long currentKey = keys.primaryEncryptionKey();
    DELETE_REPLACED.execute(entities, topicId, first, end);
    COPY.execute(entities, currentKey, topicId, first, end, topicId);
    // The re-encryption of this table may have ended. It would not find a copy with an earlier key.
    for (long position :
        WITH_OTHER_KEY.list(entities, ResultRow::number, topicId, first - 1, currentKey)) {
      encrypted.encryptAgain(new RowKey(topicId, position));
    }
  }

  /**
   * Returns the first events after a position, without their bodies, and the last removed position.
   */
  public WatermarkedEvents after(long topicId, long after, int limit) {
    return WatermarkedEvents.read(entities, WITHOUT_BODIES, topicId, topicId, after, limit);
  }

  /** Returns the events of a range with their bodies, and the last removed position. */
  public WatermarkedEvents read(long topicId, long after, long through) {
    return WatermarkedEvents.read(entities, WITH_BODIES, topicId, topicId, after, through);
  }

  /**
   * Deletes the event of a key of a locked topic. Returns its size, or nothing if there is none.
   */
  public Optional<Integer> delete(long topicId, String key) {
    return DELETE.list(entities, ResultRow::integer, topicId, key).stream().findFirst();
  }
}

package io.restante.bench.topic;

import io.restante.bench.JdbcSystem;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Events that SQL stores, because publishing them would take too long. The topic stays consistent.
 * Restante could not decrypt their bodies, so no group may deliver them.
 */
final class StoredEvents {
  /** The most events of a transaction. */
  private static final int STEP = 10_000;

  private static final String COUNT =
      "UPDATE topic_counter SET next_position = next_position + @count,"
          + " total_events = total_events + @count, total_bytes = total_bytes + @count * 1024,"
          + " last_published_at = UTC_TIMESTAMP(3) WHERE topic_id = @topic";

  private static final String NEW_POSITIONS =
      " FROM topic_counter c STRAIGHT_JOIN seq_1_to_10000 s"
          + " WHERE c.topic_id = @topic AND s.seq <= @count";

  private static final String EVENTS =
      "INSERT INTO topic_event (topic_id, position, event_id, content_hash, type, event_key,"
          + " body_bytes, total_events, total_bytes, published_at, sequence)"
          + " SELECT c.topic_id, c.next_position - @count + s.seq - 1,"
          + " CONCAT('a', LPAD(c.total_events - @count + s.seq, 12, '0')), '', 'bench', @key, 1024,"
          + " c.total_events - @count + s.seq, c.total_bytes - (@count - s.seq) * 1024,"
          + " c.last_published_at, @sequence";

  private static final String BODIES =
      "INSERT INTO topic_body (topic_id, position, encryption_key, body)"
          + " SELECT c.topic_id, c.next_position - @count + s.seq - 1, 0, REPEAT('x', 1024)";

  private StoredEvents() {}

  /** Appends events with one key. Each transaction locks the counters first, as a publish does. */
  static void add(JdbcSystem database, String topic, String key, int events) {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement()) {
      statement.execute(
          "SELECT id, '%s' INTO @topic, @key FROM topic WHERE name = '%s'".formatted(key, topic));
      for (int left = events; left > 0; left -= STEP) {
        statement.execute(
            "SET @sequence = NEXTVAL(topic_transaction), @count = " + Math.min(STEP, left));
        statement.executeUpdate(COUNT);
        statement.executeUpdate(EVENTS + NEW_POSITIONS);
        statement.executeUpdate(BODIES + NEW_POSITIONS);
        connection.commit();
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}

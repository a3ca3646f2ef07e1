package io.restante.bench;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Messages that SQL stores in all queues of a database, because sending them would take too long.
 *
 * <p>They are scheduled for a later year, so clients never receive them. Restante could not decrypt
 * their bodies. The queues stay consistent, and get a new stamp, so that nodes read them again.
 */
final class StoredMessages {
  /** The most messages of a transaction. */
  private static final int STEP = 10_000;

  private static final String DUE = "TIMESTAMP '2100-01-01 00:00:00'";

  /**
   * Adds messages to the counters, as sends of scheduled messages would. MariaDB runs the
   * assignments from left to right, so {@code next_sequence} is the last one.
   */
  private static final String COUNT =
      "UPDATE queue_counter SET stamp = ?, counted_stamp = stamp,"
          + " scheduled_messages = scheduled_messages + @each,"
          + " stored_messages = stored_messages + @each,"
          + " stored_bytes = stored_bytes + @each * 1024,"
          + " first_timer = LEAST(COALESCE(first_timer, %1$s), %1$s),"
          + " first_retained = IF(retained_since IS NULL, next_sequence, first_retained),"
          + " retained_since = COALESCE(retained_since, UTC_TIMESTAMP(3)),"
          + " next_unread = IF(next_unread = next_sequence, next_unread + @each, next_unread),"
          + " next_sequence = next_sequence + @each"
          + " WHERE queue_id BETWEEN @first AND @last";

  private static final String NEW_SEQUENCES =
      " FROM queue_counter c STRAIGHT_JOIN seq_1_to_10000 s"
          + " WHERE c.queue_id BETWEEN @first AND @last AND s.seq <= @each";

  private static final String SEQUENCE = "c.next_sequence - @each + s.seq - 1";

  private static final String MESSAGES =
      "INSERT INTO queue_message (queue_id, sequence, message_id, content_hash, body_bytes,"
          + " enqueued_at, state, state_version, generation, attempts, fence, holder, state_time, place)"
          + " SELECT c.queue_id, %2$s, CONCAT('stored-', LPAD(%2$s, 12, '0')), '', 1024,"
          + " UTC_TIMESTAMP(3), 0, 1, 1, 0, 0, '00000000-0000-0000-0000-000000000000', %1$s, %2$s";

  private static final String BODIES =
      "INSERT INTO queue_body (queue_id, sequence, encryption_key, body)"
          + " SELECT c.queue_id, %2$s, 0, REPEAT('x', 1024)";

  private static final String TIMERS =
      "INSERT INTO queue_timer (queue_id, due_at, first_sequence, last_sequence)"
          + " SELECT c.queue_id, %1$s, c.next_sequence - @each, c.next_sequence - 1"
          + " FROM queue_counter c WHERE c.queue_id BETWEEN @first AND @last";

  private final JdbcSystem database;

  StoredMessages(JdbcSystem database) {
    this.database = database;
  }

  /** Stores messages in each queue. */
  void add(int each) {
    try (Connection connection = database.connect();
        Statement statement = connection.createStatement()) {
      long first;
      long last;
      try (ResultSet ids = statement.executeQuery("SELECT MIN(id), MAX(id) FROM queue")) {
        ids.next();
        first = ids.getLong(1);
        last = ids.getLong(2);
      }
      int queues = Math.max(1, STEP / Math.max(1, each));
      for (long queue = first; queue <= last; queue += queues) {
        for (int stored = 0; stored < each; stored += STEP) {
          add(connection, queue, queue + queues - 1, Math.min(STEP, each - stored));
        }
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void add(Connection connection, long first, long last, int each)
      throws SQLException {
    try (Statement statement = connection.createStatement();
        PreparedStatement count = connection.prepareStatement(sql(COUNT))) {
      statement.execute("SET @first = %d, @last = %d, @each = %d".formatted(first, last, each));
      count.setLong(1, ThreadLocalRandom.current().nextLong());
      count.executeUpdate();
      statement.executeUpdate(sql(MESSAGES + NEW_SEQUENCES));
      statement.executeUpdate(sql(BODIES + NEW_SEQUENCES));
      statement.executeUpdate(sql(TIMERS));
      connection.commit();
    }
  }

  private static String sql(String template) {
    return template.formatted(DUE, SEQUENCE);
  }
}

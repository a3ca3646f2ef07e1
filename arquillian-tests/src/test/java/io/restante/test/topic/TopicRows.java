package io.restante.test.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.contract.ResourceRows;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The rows of a topic in the database, and the tasks that delete them. */
public final class TopicRows {

  /** The task that removes events which are older than {@code retainSeconds}. */
  private static final String RETENTION = "remove old events";

  /** The task that deletes the rows of removed events, and ids that may be forgotten. */
  private static final String DELETION = "delete rows of removed events";

  /**
   * Returns each counter, followed by its value according to the retained events, and the number of
   * retained events without a body.
   */
  private static final String SUMS =
      """
      SELECT c.total_events - c.removed_events, COUNT(e.position),
        c.total_bytes - c.removed_bytes, COALESCE(SUM(e.body_bytes), 0),
        COUNT(e.position) - COUNT(b.position),
        c.latest_events, (SELECT COUNT(*) FROM topic_latest l WHERE l.topic_id = t.id),
        c.latest_bytes, (SELECT SUM(l.body_bytes) FROM topic_latest l WHERE l.topic_id = t.id)
        FROM domain d JOIN topic t ON t.domain_id = d.id JOIN topic_counter c ON c.topic_id = t.id
        LEFT JOIN topic_event e ON e.topic_id = t.id AND e.position >= c.first_position
        LEFT JOIN topic_body b ON b.topic_id = e.topic_id AND b.position = e.position
        WHERE d.name = ? AND t.name = ? GROUP BY t.id
      """;

  /** Counts the retained events whose totals do not continue those of the event before them. */
  private static final String WRONG_TOTALS =
      """
      SELECT COUNT(*) FROM (
        SELECT e.total_events - c.removed_events - COUNT(*) OVER w AS events,
          e.total_bytes - c.removed_bytes - SUM(e.body_bytes) OVER w AS bytes
          FROM domain d JOIN topic t ON t.domain_id = d.id JOIN topic_counter c ON c.topic_id = t.id
          JOIN topic_event e ON e.topic_id = t.id AND e.position >= c.first_position
          WHERE d.name = ? AND t.name = ? WINDOW w AS (ORDER BY e.position)) difference
        WHERE events <> 0 OR bytes <> 0
      """;

  private TopicRows() {}

  static long key(RestTopic topic) {
    return ResourceRows.of("topic", topic.domain(), topic.name()).key();
  }

  /** Counts the bodies that are stored, also those of removed events. */
  static long bodies(RestTopic topic) {
    return Rows.count("SELECT COUNT(*) FROM topic_body WHERE topic_id = ?", key(topic));
  }

  public static void removeOldEvents() {
    Timers.trigger(RETENTION);
  }

  public static void deleteRowsOfRemovedEvents() {
    Timers.trigger(DELETION);
  }

  /** Requires that a topic of the shared server is consistent. */
  public static void requireRight(RestTopic topic) {
    try (Connection database = TestServer.openDatabase()) {
      requireRight(topic, database);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Requires that the counters and the totals of each event match the retained events, and that
   * each of these has a body.
   */
  static void requireRight(RestTopic topic, Connection database) throws SQLException {
    List<Long> sums = numbers(SUMS, topic, database);
    assertThat(sums.get(0)).as("stored events").isEqualTo(sums.get(1));
    assertThat(sums.get(2)).as("stored bytes").isEqualTo(sums.get(3));
    assertThat(sums.get(4)).as("events without a body").isZero();
    assertThat(sums.get(5)).as("latest events").isEqualTo(sums.get(6));
    assertThat(sums.get(7)).as("latest bytes").isEqualTo(sums.get(8));
    assertThat(numbers(WRONG_TOTALS, topic, database))
        .as("events with wrong totals")
        .containsOnly(0L);
  }

  /** Returns the first row of a query for a topic. */
  private static List<Long> numbers(String sql, RestTopic topic, Connection database)
      throws SQLException {
    try (PreparedStatement statement = database.prepareStatement(sql)) {
      statement.setString(1, topic.domain());
      statement.setString(2, topic.name());
      try (ResultSet row = statement.executeQuery()) {
        assertThat(row.next()).as("counters of " + topic.name()).isTrue();
        List<Long> numbers = new ArrayList<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
          numbers.add(row.getLong(i));
        }
        return numbers;
      }
    }
  }
}

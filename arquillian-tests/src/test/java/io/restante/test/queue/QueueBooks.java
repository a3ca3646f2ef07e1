package io.restante.test.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.TestServer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The rows of a queue in the database, and a check that they are consistent. */
public final class QueueBooks {

  /** Returns each counter, followed by its value according to the messages. */
  private static final String SUMS =
      """
      SELECT c.stored_messages, COUNT(m.sequence), c.stored_bytes, COALESCE(SUM(m.body_bytes), 0),
        c.in_flight_messages, COALESCE(SUM(m.state = 2), 0),
        c.in_flight_bytes, COALESCE(SUM(IF(m.state = 2, m.body_bytes, 0)), 0),
        c.dead_letter_messages, COALESCE(SUM(m.state = 4), 0),
        c.dead_letter_bytes, COALESCE(SUM(IF(m.state = 4, m.body_bytes, 0)), 0),
        IF(c.counted_stamp = c.stamp, c.ready_messages - COALESCE(SUM(m.state = 1), 0), 0), 0,
        IF(c.counted_stamp = c.stamp, c.scheduled_messages - COALESCE(SUM(m.state = 0), 0), 0), 0
        FROM domain d JOIN queue q ON q.domain_id = d.id JOIN queue_counter c ON c.queue_id = q.id
        LEFT JOIN queue_message m ON m.queue_id = q.id AND m.state NOT IN (3, 5, 6)
        WHERE d.name = ? AND q.name = ? GROUP BY q.id
      """;

  /** Counts unfinished messages without a body, and finished ones with a body. */
  private static final String WRONG_BODIES =
      """
      SELECT COUNT(*) FROM domain d JOIN queue q ON q.domain_id = d.id
        JOIN queue_message m ON m.queue_id = q.id
        LEFT JOIN queue_body b ON b.queue_id = m.queue_id AND b.sequence = m.sequence
        WHERE d.name = ? AND q.name = ? AND (m.state IN (3, 5, 6)) = (b.sequence IS NOT NULL)
      """;

  /**
   * Counts messages that should have a place and do not. Messages that are leased in the order of
   * arrival have none. In strict order, the first message of each key has one.
   */
  private static final String WITHOUT_PLACE =
      """
      SELECT COUNT(*) FROM domain d JOIN queue q ON q.domain_id = d.id
        JOIN queue_counter c ON c.queue_id = q.id JOIN queue_message m ON m.queue_id = q.id
        LEFT JOIN queue_place p ON p.queue_id = m.queue_id AND p.state = m.state
          AND p.place = m.place AND p.sequence = m.sequence
        WHERE d.name = ? AND q.name = ? AND p.sequence IS NULL
          AND (m.state = 4 OR m.state = 1 AND m.priority IS NULL AND IF(m.ordering_key IS NULL,
            m.place <> m.sequence OR m.sequence < c.next_unread,
            m.sequence = (SELECT o.sequence FROM queue_order o WHERE o.queue_id = m.queue_id
              AND o.ordering_key = m.ordering_key ORDER BY o.place LIMIT 1)))
      """;

  /** Counts places that are not those of their messages, or that searches do not find. */
  private static final String WRONG_PLACES =
      """
      SELECT COUNT(*) FROM domain d JOIN queue q ON q.domain_id = d.id
        JOIN queue_counter c ON c.queue_id = q.id JOIN queue_place p ON p.queue_id = q.id
        LEFT JOIN queue_message m ON m.queue_id = p.queue_id AND m.sequence = p.sequence
        WHERE d.name = ? AND q.name = ? AND (m.sequence IS NULL
          OR p.state <> m.state OR p.place <> m.place OR m.state NOT IN (1, 4)
          OR m.state = 1 AND COALESCE(m.place < c.first_ready, TRUE))
      """;

  /** Counts messages whose next transition has no timer. */
  private static final String WITHOUT_TIMER =
      """
      SELECT COUNT(*) FROM domain d JOIN queue q ON q.domain_id = d.id
        JOIN queue_counter c ON c.queue_id = q.id JOIN queue_message m ON m.queue_id = q.id
        WHERE d.name = ? AND q.name = ? AND (m.state IN (0, 2) OR m.state = 1 AND m.expires_at)
          AND NOT EXISTS (SELECT 1 FROM queue_timer t WHERE t.queue_id = m.queue_id
            AND m.sequence BETWEEN t.first_sequence AND t.last_sequence
            AND t.due_at <= IF(m.state = 1, m.expires_at, m.state_time)
            AND t.due_at >= c.first_timer)
      """;

  private final Connection database;
  private final RestQueue queue;

  public QueueBooks(Connection database, RestQueue queue) {
    this.database = database;
    this.queue = queue;
  }

  /** Requires that a queue of the shared server is consistent. */
  public static void requireRight(RestQueue queue) {
    try (Connection database = TestServer.openDatabase()) {
      new QueueBooks(database, queue).requireRight();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Requires that the counters match the messages, that all unfinished messages have a body, and
   * that searches find the messages that are available or due.
   */
  public void requireRight() throws SQLException {
    List<Long> sums = row(SUMS);
    for (int i = 0; i < sums.size(); i += 2) {
      assertThat(sums.get(i)).as("counter %d of %s", i / 2, sums).isEqualTo(sums.get(i + 1));
    }
    assertThat(row(WRONG_BODIES)).as("missing or needless bodies").containsExactly(0L);
    assertThat(row(WITHOUT_PLACE)).as("messages without a place").containsExactly(0L);
    assertThat(row(WRONG_PLACES)).as("wrong places").containsExactly(0L);
    assertThat(row(WITHOUT_TIMER)).as("messages without a timer").containsExactly(0L);
  }

  /** Counts the messages that are in a state, which is given by its code. */
  public long count(int state) throws SQLException {
    return row("SELECT COUNT(*) FROM domain d JOIN queue q ON q.domain_id = d.id"
            + " JOIN queue_message m ON m.queue_id = q.id"
            + " WHERE d.name = ? AND q.name = ? AND m.state = "
            + state)
        .get(0);
  }

  /** Returns the lowest and the highest generation of the messages. */
  public List<Long> generations() throws SQLException {
    return row(
        "SELECT MIN(m.generation), MAX(m.generation) FROM domain d"
            + " JOIN queue q ON q.domain_id = d.id JOIN queue_message m ON m.queue_id = q.id"
            + " WHERE d.name = ? AND q.name = ?");
  }

  private List<Long> row(String sql) throws SQLException {
    try (PreparedStatement statement = database.prepareStatement(sql)) {
      statement.setString(1, queue.domain());
      statement.setString(2, queue.name());
      try (ResultSet row = statement.executeQuery()) {
        assertThat(row.next()).isTrue();
        List<Long> values = new ArrayList<>();
        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
          values.add(row.getLong(i));
        }
        return values;
      }
    }
  }
}

package io.restante.test.pipeline;

import io.restante.test.harness.OwnServer;
import io.restante.test.queue.QueueBooks;
import io.restante.test.queue.RestQueue;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The rows that writes to a queue have left in the database, as texts. Ids, times and the progress
 * of the broker are left out, so that the rows of two queues can be compared.
 */
final class QueueSnapshot {

  private static final String QUEUE =
      "FROM domain d JOIN queue q ON q.domain_id = d.id AND d.name = ? AND q.name = ?";

  private static final String MESSAGES =
      """
      SELECT CONCAT('message ', m.message_id, ' state ', m.state, ' version ', m.state_version,
          ' generation ', m.generation, ' attempts ', m.attempts, ' fence ', m.fence,
          ' place ', m.place, ' body ', b.sequence IS NOT NULL)
        %s JOIN queue_message m ON m.queue_id = q.id
        LEFT JOIN queue_body b ON b.queue_id = q.id AND b.sequence = m.sequence
        ORDER BY m.message_id
      """
          .formatted(QUEUE);

  /** Without the arrivals, which depend on how requests share transactions. */
  private static final String COUNTERS =
      """
      SELECT CONCAT_WS(' ', 'counters', c.stored_messages, c.stored_bytes, c.in_flight_messages,
          c.in_flight_bytes, c.dead_letter_messages, c.dead_letter_bytes, c.next_sequence,
          c.next_fence)
        %s JOIN queue_counter c ON c.queue_id = q.id
      """
          .formatted(QUEUE);

  private static final String POLICY =
      "SELECT CONCAT('attempts ', q.max_attempts, ' stored ', q.max_stored_messages) %s"
          .formatted(QUEUE);

  private static final String RECEIPTS =
      "SELECT CONCAT('receipt of ', r.request_id) %s JOIN queue_receipt r ON r.queue_id = q.id"
          .formatted(QUEUE);

  private static final String REDRIVES =
      """
      SELECT CONCAT('redriven ', r.redriven, ' skipped ', r.skipped, ' finished ',
          r.finished_at IS NOT NULL)
        %s JOIN queue_redrive r ON r.queue_id = q.id ORDER BY r.id
      """
          .formatted(QUEUE);

  private static final String EVENTS =
      """
      SELECT CONCAT('event ', o.event_type) %s
        JOIN outbox o ON o.subject_type = 'queue' AND o.subject_id = q.id ORDER BY o.id
      """
          .formatted(QUEUE);

  private static final String AUDIT =
      """
      SELECT CONCAT('audit ', a.action, ' ', a.outcome) %s
        JOIN audit_record a ON a.domain = d.name AND a.resource = CONCAT('queues/', q.name)
          AND a.action <> 'queue.consume'
        ORDER BY a.id
      """
          .formatted(QUEUE);

  private final OwnServer own;
  private final RestQueue queue;
  private final Set<String> answersBefore;

  /** Remembers which answers are stored for retries. */
  QueueSnapshot(OwnServer own, RestQueue queue) throws SQLException {
    this.own = own;
    this.queue = queue;
    this.answersBefore = answers();
  }

  /**
   * Returns the rows of the queue and the number of new stored answers. Fails if the queue is
   * inconsistent.
   */
  List<String> now() throws SQLException {
    List<String> all = ofQueue();
    Set<String> answers = answers();
    answers.removeAll(answersBefore);
    all.add("stored answers " + answers.size());
    return all;
  }

  /** Returns the rows of the queue only, for use when other requests have stored answers. */
  List<String> ofQueue() throws SQLException {
    try (Connection database = own.openDatabase()) {
      new QueueBooks(database, queue).requireRight();
    }
    List<String> all = new ArrayList<>();
    for (String query : List.of(POLICY, MESSAGES, COUNTERS, RECEIPTS, REDRIVES, EVENTS, AUDIT)) {
      all.addAll(read(query));
    }
    return all;
  }

  /**
   * Returns the keys of all stored answers. No other test adds any, but a timer may delete some.
   */
  private Set<String> answers() throws SQLException {
    Set<String> keys = new HashSet<>();
    try (Connection database = own.openDatabase();
        Statement statement = database.createStatement();
        ResultSet row = statement.executeQuery("SELECT HEX(key_hash) FROM idempotency_record")) {
      while (row.next()) {
        keys.add(row.getString(1));
      }
    }
    return keys;
  }

  private List<String> read(String query) throws SQLException {
    try (Connection database = own.openDatabase();
        PreparedStatement statement = database.prepareStatement(query)) {
      statement.setString(1, queue.domain());
      statement.setString(2, queue.name());
      List<String> found = new ArrayList<>();
      try (ResultSet row = statement.executeQuery()) {
        while (row.next()) {
          found.add(row.getString(1));
        }
      }
      return found;
    }
  }
}

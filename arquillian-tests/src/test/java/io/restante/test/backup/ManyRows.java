package io.restante.test.backup;

import io.restante.test.contract.ResourceRows;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

/**
 * Thousands of rows in each table from which timers or consumers delete rows. The test inserts them
 * without the server, so the counters of their mailbox, queue and collection do not include them.
 */
final class ManyRows {

  /** The queue must not have assigned sequences up to this one. */
  static final int ROWS = 20_000;

  /**
   * Parameters: mailbox, queue, a time that rises with {@code seq}, a text that marks the rows,
   * collection.
   */
  private static final List<String> INSERT =
      List.of(
          """
          INSERT INTO tombstone (mailbox_id, sender, message_id, sequence, finalization, digest,
            accepted_at, finalized_at)
          SELECT %1$d, '%4$s', seq, seq, 0, REPEAT('a', 32), %3$s, %3$s FROM
          """,
          """
          INSERT INTO idempotency_record (key_hash, fingerprint, status, encrypted, resource,
            created_at, expires_at)
          SELECT UNHEX(SHA2(CONCAT('%4$s', seq), 256)), REPEAT('a', 32), 200, 0, '%4$s',
            %3$s - INTERVAL 1 DAY, %3$s FROM
          """,
          "INSERT INTO audit_record (at, action, outcome) SELECT %3$s, '%4$s', 'OK' FROM",
          """
          INSERT INTO outbox (event_type, version, subject_type, subject_id, detail, state,
            created_at, available_at, finished_at, attempts)
          SELECT 'WEBHOOK', 1, '%4$s', 1, '{}', IF(%3$s > NOW(), 'DONE', s.state), %3$s, %3$s,
            IF(%3$s > NOW() OR s.state = 'DONE', %3$s, NULL), 0
            FROM (SELECT 'DONE' AS state UNION SELECT 'PENDING' UNION SELECT 'PUBLISHED') s JOIN
          """,
          """
          INSERT INTO inbox (domain, scope, message_id, message_type, message_version,
            conversation_id, received_at, updated_at, completed_at, attempts)
          SELECT '%4$s', 'orders', seq, 'order.placed', 1, '1', %3$s, %3$s, %3$s, 0 FROM
          """,
          """
          INSERT INTO envelope (mailbox_id, sequence, sender, message_id, digest, body_bytes,
            protocol_version, accepted_at, expires_at, body)
          SELECT %1$d, seq, '%4$s', seq, REPEAT('a', 32), 1, 1, %3$s - INTERVAL 1 DAY, %3$s,
            'a' FROM
          """,
          """
          INSERT INTO queue_receipt (queue_id, principal_id, request_id, fingerprint, deliveries,
            created_at)
          SELECT %2$d, '%4$s', seq, REPEAT('a', 32), '', %3$s FROM
          """,
          """
          INSERT INTO queue_message (queue_id, sequence, message_id, content_hash, body_bytes,
            enqueued_at, state, state_version, generation, attempts, fence, holder, state_time, place)
          SELECT %2$d, seq, CONCAT('%4$s', seq), '', 1, %3$s, 3, 1, 1, 0, 0, UUID(), %3$s, seq FROM
          """,
          """
          INSERT INTO queue_place (queue_id, state, place, sequence)
          SELECT %2$d, IF(seq %% 2, 1, 4), seq, seq FROM
          """,
          """
          INSERT INTO queue_timer (queue_id, due_at, first_sequence, last_sequence)
          SELECT %2$d, %3$s, seq, seq FROM
          """,
          """
          INSERT INTO record (collection_id, record_key, revision, value_bytes, updated_at,
            expires_at, encryption_key, value)
          SELECT %5$d, CONCAT('%4$s', seq), seq, 1, %3$s - INTERVAL 1 DAY, %3$s, 1, 'a' FROM
          """,
          """
          INSERT INTO schedule (domain_id, name, revision, runs_as, target, content_bytes, plan_type,
            plan, time_zone, starts_at, catch_up, grace_seconds, ttl_seconds, spread_seconds, overlap,
            zone_data, decided_through, ended_at)
          SELECT (SELECT domain_id FROM queue WHERE id = %2$d), CONCAT('%4$s', seq), 1, '', '', 1,
            'EVERY', 'P1D', 'UTC', %3$s, 1, 60, 0, 0, 'ALLOW', '9999', %3$s, %3$s FROM
          """,
          """
          INSERT INTO schedule_occurrence (schedule_id, due_at, origin, last_due_at, occurrences,
            outcome, decided_at)
          SELECT -%2$d, %3$s, 'PLANNED', %3$s, 1, 'SENT', %3$s FROM
          """,
          """
          INSERT INTO saga (id, domain_id, name, revision, state, changed_at, finished_at,
            deadline_revision, content_bytes)
          SELECT %2$d * 1000000 + seq, (SELECT domain_id FROM queue WHERE id = %2$d),
            CONCAT('%4$s', seq), 1, 'COMPLETED', %3$s, %3$s, 0, 0 FROM
          """);

  private static final List<String> DELETE =
      List.of(
          "DELETE FROM tombstone WHERE sender = '%s'",
          "DELETE FROM idempotency_record WHERE resource = '%s'",
          "DELETE FROM audit_record WHERE action = '%s'",
          "DELETE FROM outbox WHERE subject_type = '%s'",
          "DELETE FROM inbox WHERE domain = '%s'",
          "DELETE FROM envelope WHERE sender = '%s'",
          "DELETE FROM queue_receipt WHERE principal_id = '%s'",
          "DELETE FROM queue_message WHERE message_id LIKE '%s%%'",
          "DELETE FROM record WHERE record_key LIKE '%s%%'",
          "DELETE FROM schedule WHERE name LIKE '%s%%'",
          "DELETE FROM schedule_occurrence WHERE schedule_id = -%2$d",
          "DELETE FROM saga WHERE name LIKE '%s%%'",
          "DELETE FROM queue_place WHERE queue_id = %2$d AND sequence <= " + ROWS,
          "DELETE FROM queue_timer WHERE queue_id = %2$d AND first_sequence <= " + ROWS);

  private final long mailbox;
  private final long queue;
  private final long collection;
  private final String mark = TestDomain.unique("mark");

  ManyRows(RestMailbox mailbox, RestQueue queue, RestCollection collection) {
    this.mailbox = ResourceRows.of("mailbox", mailbox.domain(), mailbox.name()).key();
    this.queue = ResourceRows.of("queue", queue.domain(), queue.name()).key();
    this.collection = collection.rows().key();
  }

  /** Inserts rows that no timer changes within an hour. */
  void insertYoung(Connection connection) throws SQLException {
    insert(connection, Duration.ofHours(-1));
  }

  /**
   * Inserts rows that timers would delete, and deletes them in the same transaction. Only their
   * index entries are left.
   */
  void leaveDeleted() throws SQLException {
    try (Connection connection = TestServer.openDatabase()) {
      connection.setAutoCommit(false);
      insert(connection, Duration.ofDays(1_000));
      delete(connection);
      connection.commit();
    }
  }

  void delete(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String delete : DELETE) {
        statement.execute(delete.formatted(mark, queue));
      }
    }
  }

  private void insert(Connection connection, Duration age) throws SQLException {
    String time =
        "UTC_TIMESTAMP(3) - INTERVAL %d SECOND + INTERVAL seq SECOND".formatted(age.toSeconds());
    try (Statement statement = connection.createStatement()) {
      for (String insert : INSERT) {
        statement.execute(
            insert.formatted(mailbox, queue, time, mark, collection) + " seq_1_to_" + ROWS);
      }
    }
  }
}

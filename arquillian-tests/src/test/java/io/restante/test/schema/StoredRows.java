package io.restante.test.schema;

import io.restante.test.encryption.StoredBodies;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.request.Rows;
import io.restante.test.retention.Changes;
import io.restante.test.route.ScheduleCalls;
import io.restante.test.topic.RestTopic;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;

/**
 * A row in every table, written by the shared server for a new domain. Tests of the schema change a
 * column of such a row and roll back. A new table needs a call here that fills it.
 */
final class StoredRows {

  private final String domain;
  private final long domainId;
  private final long principalId;
  private final long mailboxId;
  private final long queueId;
  private final long topicId;

  StoredRows() {
    TestDomain fixture = TestDomain.newDomain();
    TestPrincipal sender = fixture.sender();
    RestMailbox mailbox = fixture.mailbox(Map.of("maxPendingCountPerSender", 10));
    RestQueue queue =
        RestQueue.in(
            fixture, Map.of("ordering", "STRICT_PER_KEY", "maxAttempts", 1, "expiryQueue", "late"));
    domain = fixture.domain();
    domainId = Rows.count("SELECT id FROM domain WHERE name = ?", domain);
    principalId = Rows.count("SELECT id FROM principal WHERE principal_id = ?", sender.id());
    mailboxId = Rows.count("SELECT id FROM mailbox WHERE domain_id = ?", domainId);
    queueId = Rows.count("SELECT id FROM queue WHERE domain_id = ?", domainId);
    fillMailbox(mailbox, sender);
    fixture
        .admin()
        .put("/domains/" + domain + "/webhook", Map.of("url", "http://127.0.0.1:9/"))
        .expect(201);
    fillQueue(queue);
    RestTopic topic = RestTopic.withLatest(fixture, "k");
    RestGroup group = RestGroup.of(topic, Map.of("maxAttempts", 1, "ordering", "STRICT_PER_KEY"));
    group.publishWithKeys("e1", "e2");
    group.result("nack", group.lease(1).get(0), Map.of("detail", "text"));
    group.receive(Map.of("requestId", "r1")).expect(200);
    topicId = Rows.count("SELECT id FROM topic WHERE domain_id = ?", domainId);
    RestCollection.in(fixture, Map.of()).write("k", 1).expect(201);
    ScheduleCalls.create(queue, "text");
    ScheduleCalls.run(queue).expect(201);
    new Changes(fixture.admin()).preview(domain, "*", 3_600);
    // A node that was last seen an hour ago, so that the server does not compare itself with it.
    // If a test sets the clock back, the node must not count as an earlier build.
    Rows.change(
        "INSERT INTO node (name, instance, version_instance, schema_version, encryption_key, seen_at)"
            + " SELECT name, 'i1', 'i1', (SELECT MAX(last_migration) FROM admitted_build), 1,"
            + " created_at - INTERVAL 1 HOUR FROM domain WHERE id = ?",
        domainId);
    Rows.change(
        "INSERT INTO amqp_client SELECT UNHEX(SHA2(name, 256)), 'i1', 'c1' FROM domain WHERE id = ?",
        domainId);
    Rows.change(
        "INSERT INTO lease_holder SELECT UUID(), UUID(), UNHEX(SHA2(name, 256)), name, 'i1', NULL,"
            + " NULL FROM domain WHERE id = ?",
        domainId);
    // Its principal has no grants, so it leaves the envelopes alone.
    Rows.change(
        "INSERT INTO mailbox_forward SELECT id, 'q', FALSE, 'r', 1, created_at, NULL, created_at,"
            + " 'FORBIDDEN' FROM mailbox WHERE id = ?",
        mailboxId);
    // A forward that backs off, so that it leaves the messages alone.
    Rows.change(
        "INSERT INTO queue_forward SELECT id, 'p', 'd', 'q', 'x', 1, 'r', 1, created_at, NULL,"
            + " created_at, 1, 'TIMEOUT', '9000-01-01' FROM queue WHERE id = ?",
        queueId);
    Rows.change(
        "INSERT INTO push SELECT NULL, id, NULL, 'x', 1, 'PAYLOAD', 1, 1, 'r', 1, created_at, NULL,"
            + " created_at, 1, 'TIMEOUT', '9000-01-01', NULL, created_at, 'TIMEOUT' FROM queue WHERE id = ?",
        queueId);
    Rows.change(
        "INSERT INTO topic_consumer SELECT id, 'c1' FROM topic_group WHERE topic_id = ?", topicId);
    Rows.change(
        "INSERT INTO device SELECT domain_id, name, ?, id, FALSE FROM mailbox WHERE id = ?",
        principalId,
        mailboxId);
    Rows.change("INSERT INTO queue_correlation VALUES (?, 1, 'hash')", queueId);
    Rows.change("INSERT INTO queue_correlation_end VALUES (?, 1, 'probe')", queueId);
    // Other applications fill the inbox, in transactions of their own.
    Rows.change(
        "INSERT INTO inbox (domain, scope, message_id, message_type, message_version,"
            + " conversation_id, received_at, updated_at, completed_at, attempts)"
            + " SELECT name, 'orders', 'm1', 'order.placed', 1, 'c1', created_at, created_at,"
            + " created_at, 0 FROM domain WHERE id = ?",
        domainId);
  }

  private static void fillMailbox(RestMailbox mailbox, TestPrincipal sender) {
    mailbox.as(sender.client().withKey(TestDomain.unique("key"))).submit("damaged").expect(201);
    mailbox.as(sender).submitAll(List.of("discarded", "pending"));
    mailbox.discard(sender.id(), "discarded", "OTHER").expect(200);
    StoredBodies.of(mailbox).flip(1, 20);
    mailbox.quarantine(1).expect(200);
    mailbox
        .caller()
        .put(mailbox.path() + "/webhook", Map.of("url", "http://127.0.0.1:9/"))
        .expect(201);
  }

  /**
   * One message is a dead letter, which also writes an event to the outbox. One is leased, and one
   * waits in a subqueue.
   */
  private static void fillQueue(RestQueue queue) {
    queue.enqueueOrdered("failed", "a").expect(201);
    queue.result("nack", queue.take());
    queue.enqueueOrdered("leased", "b").expect(201);
    queue.take(Map.of("requestId", "r1"));
    queue
        .enqueue("keyed", Map.of("orderingKey", "c", "fairnessKey", "k", "replaceKey", "r"))
        .expect(201);
    queue.caller().post(queue.path() + "/dead-letters/redrive", Map.of("max", 1)).expect(202);
  }

  /** Changes columns of a row of the table. Fails if there is none. */
  void change(Connection connection, String table, String assignments) throws SQLException {
    String update = "UPDATE %s SET %s WHERE %s LIMIT 1";
    try (Statement statement = connection.createStatement()) {
      if (table.equals("queue_intake")) {
        // A committed row would not stay in the intake.
        statement.execute(
            "INSERT INTO queue_intake SELECT id, 1, 1, 'm1', created_at, 'digest', 1, NULL, NULL,"
                + " NULL, NULL, 1, 'x' FROM queue WHERE id = "
                + queueId);
      }
      if (table.equals("prepared_part")) {
        statement.execute(
            "INSERT INTO prepared_part (millis, nonce, part, kind, resource_id, body_bytes, facts) VALUES (1, 1, 1, 'QUEUE', 0, 0, '[]')");
      }
      if (table.equals("inbox_reservation")) {
        statement.execute(
            "INSERT INTO inbox_reservation VALUES (1, 1, 1, NULL, FALSE, 'd', 's', 'm')");
      }
      if (table.equals("inbox_conversion")) {
        statement.execute("INSERT IGNORE INTO inbox_conversion VALUES (1, '', '', '')");
      }
      if (table.equals("leftover_grant_scan")) {
        statement.execute("INSERT IGNORE INTO leftover_grant_scan VALUES (1, 0)");
      }
      if (table.equals("inbox_failure")) {
        // The second row of the inbox lets a test change the domain in spite of the foreign key.
        statement.execute(
            "INSERT INTO inbox (domain, scope, message_id, message_type, message_version,"
                + " conversation_id, received_at, updated_at, attempts)"
                + " VALUES ('alike-a', 'orders', 'm1', 't', 1, 'c1', NOW(), NOW(), 0)");
        statement.execute(
            "INSERT INTO inbox_failure VALUES (NULL, '%s', 'orders', 'm1', NULL, 1, 'x')"
                .formatted(domain));
      }
      if (table.equals("envelope_replaceable")) {
        statement.execute(
            "INSERT INTO envelope_replaceable VALUES (%d, 's', 'k', 'm')".formatted(mailboxId));
      }
      if (table.equals("forwarded_message")) {
        statement.execute(
            "INSERT INTO forwarded_message VALUES (%d, %d, 's', 'm', 1)"
                .formatted(mailboxId, queueId));
      }
      if (table.equals("jwt_issuer")) {
        statement.execute("INSERT IGNORE INTO jwt_issuer VALUES (1, 'test')");
      }
      if (table.equals("retired_sequence")) {
        statement.execute("INSERT INTO retired_sequence VALUES (UNHEX(REPEAT('00', 32)), 1)");
      }
      if (table.equals("flush_marker")) {
        statement.execute("INSERT INTO flush_marker VALUES (-1, 0)");
      }
      if (table.equals("xa_commit")) {
        statement.execute("INSERT INTO xa_commit (xid) VALUES ('test')");
      }
      if (table.equals("restante_decision")) {
        statement.execute("INSERT INTO restante_decision VALUES ('1', 'test', 'aborted', 0)");
      }
      if (statement.executeUpdate(update.formatted(table, assignments, condition(table))) != 1) {
        throw new IllegalStateException("No row in " + table);
      }
    }
  }

  private String condition(String table) {
    return switch (table) {
      case "announcement" -> "TRUE";
      case "domain" -> "id = " + domainId;
      case "domain_webhook" -> "domain_id = " + domainId;
      case "prepared_part", "inbox_reservation" -> "millis = 1";
      case "restante_decision" -> "id = '1'";
      case "mailbox", "queue", "topic", "collection", "schedule", "saga" ->
          "domain_id = " + domainId;
      case "record" ->
          "collection_id = (SELECT id FROM collection WHERE domain_id = %d)".formatted(domainId);
      case "schedule_content", "schedule_occurrence" ->
          "schedule_id = (SELECT id FROM schedule WHERE domain_id = %d)".formatted(domainId);
      case "saga_part" ->
          "number = 0 AND saga_id = (SELECT id FROM saga WHERE domain_id = %d)".formatted(domainId);
      case "principal" -> "id = " + principalId;
      case "access_token", "access_grant" -> "principal = " + principalId;
      case "audit_record", "inbox", "inbox_failure", "retention_change" ->
          "domain = '" + domain + "'";
      case "idempotency_record" ->
          "resource = (SELECT CONCAT('mailboxes/', name) FROM mailbox WHERE id = %d)"
              .formatted(mailboxId);
      case "encryption_key_use" -> "table_name = 'envelope'";
      case "admitted_build", "first_token", "change_counter", "change_log" -> "TRUE";
      case "amqp_client" -> "client_hash = UNHEX(SHA2('" + domain + "', 256))";
      case "retired_sequence" -> "name_hash = UNHEX(REPEAT('00', 32))";
      case "flush_marker" -> "id = -1";
      case "xa_commit" -> "xid = 'test'";
      case "installation", "jwt_issuer", "inbox_conversion", "leftover_grant_scan" -> "slot = 1";
      case "lease_holder" -> "node_name = '" + domain + "'";
      case "node" -> "name = '" + domain + "'";
      case "outbox" -> "subject_type = 'queue' AND subject_id = " + queueId;
      case "push", "dead_letter_route", "subqueue", "subqueue_place" -> "queue_id = " + queueId;
      case "queue_message" -> "state = 2 AND queue_id = " + queueId;
      case "topic_delivery", "topic_failure", "topic_busy_key", "topic_receipt", "topic_consumer" ->
          "group_id = (SELECT id FROM topic_group WHERE topic_id = %d)".formatted(topicId);
      default -> {
        if (table.startsWith("topic_")) {
          yield "topic_id = " + topicId;
        }
        yield table.startsWith("queue_") ? "queue_id = " + queueId : "mailbox_id = " + mailboxId;
      }
    };
  }
}

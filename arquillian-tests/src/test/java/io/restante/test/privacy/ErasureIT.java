package io.restante.test.privacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.contract.ResourceRows;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Rows;
import io.restante.test.retention.Changes;
import io.restante.test.start.Timers;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The erasure of devices and other principals. */
class ErasureIT {

  private final TestDomain fixture = TestDomain.newDomain();
  private final RestClient admin = fixture.admin();
  private final MarkedDevice device = new MarkedDevice(fixture);
  private final String erasures = "/domains/" + fixture.domain() + "/device-erasures";

  @Test
  void deviceIsDisabledAtOnceAndItsNameIsFreeAfterTheErasure() {
    RestClient eraser = fixture.principalWith("device:erase").client();
    device.used();

    eraser.withKey("first").delete(device.path).expect(202);

    device.client.get("/whoami").expect(401);
    assertThat(eraser.get(device.path).expect(200).json().has("erasingSince")).isTrue();
    eraser.delete(device.path).expect(202);
    device.enrol(admin).expect(409);
    Erasures.awaitEnd(admin, device.path);
    eraser.delete(device.path).expect(404);

    RestClient keyed = admin.withKey(device.name);
    assertThat(device.enrol(keyed).expect(201).text("principalId"))
        .isNotEqualTo(device.principalId);
    assertThat(device.mailbox.as(keyed).drain(1).expect(200).text()).doesNotContain(device.mail);
    eraser.withKey("first").delete(device.path).expect(202);
    assertThat(admin.get(device.path).expect(200).json().has("erasingSince")).isFalse();
  }

  @Test
  void erasureNeedsItsGrantAndTouchesOnlyDevices() {
    RestMailbox plain = fixture.mailbox();

    device.client.delete(device.path).expect(403);
    fixture.principalWith("device:enrol").client().delete(device.path).expect(403);
    device.client.delete("/principals/" + device.principalId + "?erase=true").expect(403);
    admin.delete("/principals/" + device.principalId + "?erase=perhaps").expect(400);
    admin.delete(plain.path().replace("/mailboxes/", "/devices/")).expect(404);

    plain.get().expect(200);
    device.client.get("/whoami").expect(200);
  }

  @Test
  void batchNeedsTheGrantOnEachNameAndOtherwiseErasesNothing() {
    RestClient eraser =
        fixture.principal(fixture.grant("device:erase", device.mailbox.resource())).client();

    eraser.post(erasures, Map.of("names", List.of(device.name, "other"))).expect(404);
    for (String names : List.of("null", "[]", "[null]", "[\"a b\"]", "[\"%s\",\"\"]")) {
      admin.post(erasures, "{\"names\":" + names.formatted(device.name) + "}").expect(400);
    }
    admin.post(erasures, Map.of("names", Collections.nCopies(101, device.name))).expect(400);

    device.client.get("/whoami").expect(200);
  }

  @Test
  @Tag("slow")
  void batchErasesEachDeviceOnceAndItsRetryErasesNoNewDevice() throws SQLException {
    MarkedDevice second = new MarkedDevice(fixture).used();
    MarkedDevice large = new MarkedDevice(fixture).used();
    MarkedDevice stays = new MarkedDevice(fixture).used();
    Changes.submit(large.mailbox, large.mail, 600, Map.of());
    RestClient keyed = fixture.principalWith("device:erase").client().withKey("batch");
    Map<String, ?> batch =
        Map.of(
            "names", List.of(second.name, "absent", device.used().name, large.name, second.name));

    assertThat(keyed.post(erasures, batch).expect(200).json().findValuesAsText("status"))
        .containsExactly("202", "404", "202", "202", "202");

    List<MarkedDevice> erased = List.of(device, second, large);
    erased.forEach(each -> each.client.get("/whoami").expect(401));
    for (MarkedDevice each : erased) {
      Erasures.awaitEnd(admin, each.path);
      each.requireOnlyAudited(TestServer.openDatabase());
      assertThat(
              Rows.texts(
                  "SELECT action FROM audit_record WHERE action LIKE '%.erase%'"
                      + " AND resource IN (?, ?) ORDER BY id",
                  each.mailbox.resource(), "principals/" + each.principalId))
          .containsExactly("device.erase", "principal.erased");
    }
    assertThat(stays.mailbox.as(stays.client).pendingIds()).hasSize(1);
    device.enrol(admin).expect(201);
    keyed.post(erasures, batch).expect(200);
    assertThat(admin.get(device.path).expect(200).json().has("erasingSince")).isFalse();
  }

  @Test
  @Tag("slow")
  void lockedMailboxLeavesTheTransactionOfTheOthers() throws SQLException {
    MarkedDevice free = new MarkedDevice(fixture);
    try (Connection database = TestServer.openDatabase();
        Statement lock = database.createStatement()) {
      database.setAutoCommit(false);
      lock.execute("SELECT id FROM mailbox WHERE id = " + mailboxId() + " FOR UPDATE");
      admin.post(erasures, Map.of("names", List.of(device.name, free.name))).expect(200);

      await().atMost(Duration.ofMinutes(1)).until(() -> free.mailbox.get().status() == 404);

      device.mailbox.get().expect(200);
      database.rollback();
    }
    Erasures.awaitEnd(admin, device.path);
    Erasures.awaitEnd(admin, free.path);
  }

  @Test
  @Tag("slow")
  void onlyTheAuditTrailKeepsTheNameOfAFullAndInconsistentMailbox() throws SQLException {
    long id = mailboxId();
    Changes.submit(device.used().mailbox, device.mail, 1_200, Map.of());
    device
        .client
        .put(device.mailbox.path() + "/webhook", Map.of("url", "http://127.0.0.1:9/"))
        .expect(201);
    addRowsForSeveralBatches(id);
    addDeadEvent(id);
    try (Connection database = TestServer.openDatabase()) {
      assertThat(MarkedDevice.tablesWith(database, device.name))
          .contains("principal", "access_grant", "device", "idempotency_record", "outbox");
      assertThat(MarkedDevice.tablesWith(database, device.mail))
          .contains("envelope", "quarantined_envelope", "tombstone");
    }
    Rows.change(
        "UPDATE mailbox SET pending_count = 1, inconsistent_since = created_at WHERE id = ?", id);

    admin.withKey(device.name).delete(device.path).expect(202);
    Erasures.awaitEnd(admin, device.path);

    device.requireOnlyAudited(TestServer.openDatabase());
    assertThat(new ResourceRows("mailbox", "mailbox_id", id).all()).isEmpty();
    assertThat(
            Rows.select(
                "SELECT 1 FROM outbox WHERE event_type = 'ACKNOWLEDGEMENT' AND subject_id = ?", id))
        .isEmpty();
    assertThat(Rows.count("SELECT COUNT(*) FROM idempotency_record WHERE resource = 'ownerless'"))
        .isEqualTo(9_000);
    Rows.change("DELETE FROM idempotency_record WHERE resource = 'ownerless'");
  }

  @Test
  @Tag("slow")
  void othersKeepTheirDataAndNothingReachesTheNewDevice() {
    RestMailbox contact = fixture.mailbox(Map.of("acknowledgements", "FINALIZED"));
    contact
        .as(device.client)
        .submit("sent", new byte[1], Map.of("acknowledgeTo", device.name))
        .expect(201);
    RestMailbox ofSender = device.mailbox.as(admin.withKey("submit"));
    ofSender.submit("old").expect(201);
    RestMailbox namesake = RestMailbox.named(TestDomain.newDomain(), device.name);
    namesake.put(Map.of()).expect(201);
    namesake.submit("kept").expect(201);
    namesake.as(admin.withKey("drain")).drain(1).expect(200);
    long oldId = mailboxId();

    admin.delete("/principals/" + device.principalId + "?erase=true").expect(202);
    Erasures.awaitEnd(admin, device.path);
    device.enrol(admin).expect(201);

    assertThat(namesake.as(admin.withKey("drain")).drain(1).text()).contains("kept");
    assertThat(ofSender.submit("old").header("Idempotency-Replayed")).contains("true");
    assertThat(contact.senders("").expect(200).text())
        .contains(device.principalId)
        .doesNotContain(device.name);
    assertThat(contact.acknowledge(device.principalId, "sent")).containsExactly("COMMITTED");
    String states = "SELECT state FROM outbox WHERE subject_type = 'mailbox' AND subject_id = ?";
    await().untilAsserted(() -> assertThat(Rows.texts(states, oldId)).containsExactly("DONE"));
    assertThat(device.mailbox.pendingIds()).isEmpty();
  }

  @Test
  @Tag("slow")
  void answersOfABatchAndOfADeletedMailboxAreErased() throws SQLException {
    String devices = "/domains/" + fixture.domain() + "/devices";
    Map<String, ?> batch =
        Map.of("items", List.of(Map.of("name", "other"), Map.of("name", device.name)));
    admin.withKey("batch").post(devices, batch).expect(200);
    device.used().mailbox.delete(true).expect(204);

    admin.delete(device.path).expect(202);
    Erasures.awaitEnd(admin, device.path);

    device.requireOnlyAudited(TestServer.openDatabase());
    assertThat(admin.withKey("batch").post(devices, batch).expect(200).text())
        .doesNotContain(device.subject);
  }

  @Test
  @Tag("slow")
  void erasureWaitsForAPreparedEnvelope() {
    Rows.change(
        "INSERT INTO prepared_part (millis, nonce, part, kind, resource_id, body_bytes, facts)"
            + " VALUES (2, 1, 1, 'MAILBOX', ?, 0, '[]')",
        mailboxId());
    try {
      admin.delete(device.path).expect(202);
      Erasures.awaitEnd(admin, device.mailbox.path());
      Erasures.runTask();
      Erasures.runTask();
      admin.get(device.path).expect(200);
    } finally {
      Rows.change("DELETE FROM prepared_part WHERE millis = 2");
    }
    Erasures.awaitEnd(admin, device.path);
  }

  @Test
  @Tag("slow")
  void principalLeavesNeitherNameNorSubjectNorItsAnswers() throws SQLException {
    String name = TestDomain.unique("person");
    Map<String, ?> person = Map.of("name", name, "kind", "OPERATOR", "subject", name);
    String path =
        "/principals/"
            + admin.withKey(name).post("/principals", person).expect(201).text("principalId");
    TestPrincipal sender = fixture.sender();
    device.mailbox.as(sender.client().withKey("own")).submit(device.mail).expect(201);

    admin.delete("/principals/" + sender.id() + "?erase=true").expect(202);
    admin.delete(path + "?erase=true").expect(202);

    assertThat(admin.get(path).expect(200).json().has("erasingSince")).isTrue();
    admin.post(path + "/tokens", Map.of()).expect(409);
    admin.put(path + "/subject", Map.of("subject", name)).expect(409);
    Erasures.awaitEnd(admin, path);
    try (Connection database = TestServer.openDatabase()) {
      assertThat(MarkedDevice.tablesWith(database, name)).isEmpty();
      assertThat(MarkedDevice.tablesWith(database, device.mail)).containsExactly("envelope");
    }
    assertThat(
            Rows.texts(
                "SELECT action FROM audit_record WHERE resource = ? ORDER BY id",
                path.substring(1)))
        .containsExactly("principal.create", "principal.erase", "principal.erased");
    admin.post("/principals", person).expect(201);
  }

  private void addRowsForSeveralBatches(long mailboxId) {
    Rows.change(
        "INSERT INTO quarantined_envelope (mailbox_id, sequence, sender, message_id, digest,"
            + " body_bytes, protocol_version, accepted_at, body, kind, quarantined_at)"
            + " SELECT ?, seq, 's', seq, 'd', 100000, 1, NOW(), ?, 0, NOW() FROM seq_1_to_400",
        mailboxId,
        device.mail);
    Rows.change(
        "INSERT INTO tombstone (mailbox_id, sender, message_id, sequence, finalization, digest,"
            + " accepted_at, finalized_at) SELECT ?, 's', seq, seq, 0, 'd', NOW(), NOW() FROM seq_1_to_600",
        mailboxId);
    Rows.change(
        "INSERT INTO access_token (token_id, principal, token_hash, created_at)"
            + " SELECT UUID(), id, RANDOM_BYTES(32), NOW() FROM principal, seq_1_to_600 WHERE principal_id = ?",
        device.principalId);
    // The owned answers are dense in the first part of the table, and rare in the rest.
    Rows.change(
        """
        INSERT INTO idempotency_record (key_hash, fingerprint, status, encrypted, created_at, expires_at, resource, owners)
        SELECT IF(seq <= 250, CONCAT(x'00', RANDOM_BYTES(31)), RANDOM_BYTES(32)), 'f', 200, 0, created_at, expires_at,
          IF(seq <= 300, resource, 'ownerless'), IF(seq <= 300, owners, NULL)
        FROM (SELECT * FROM idempotency_record WHERE resource = ? LIMIT 1) drain, seq_1_to_9300
        """,
        device.mailbox.resource());
  }

  /** Adds an event in its last attempt, which the server gives up. */
  private void addDeadEvent(long mailboxId) {
    Rows.change(
        "INSERT INTO outbox (event_type, version, subject_type, subject_id, detail, state, created_at,"
            + " available_at, attempts) VALUES ('ACKNOWLEDGEMENT', 1, 'mailbox', ?, '{}', 'PUBLISHED',"
            + " UTC_TIMESTAMP(3), UTC_TIMESTAMP(3), 10)",
        mailboxId);
    Timers.trigger("reconcile outbox events");
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () ->
                Rows.count("SELECT COUNT(*) FROM outbox WHERE INSTR(detail, ?)", device.name) == 1);
  }

  private long mailboxId() {
    return ResourceRows.of("mailbox", fixture.domain(), device.name).key();
  }
}

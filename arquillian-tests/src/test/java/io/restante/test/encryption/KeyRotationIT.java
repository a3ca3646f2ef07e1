package io.restante.test.encryption;

import static io.restante.test.harness.Management.operation;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.restante.test.commit.Steps;
import io.restante.test.decision.Host;
import io.restante.test.decision.Ledger;
import io.restante.test.decision.StuckCommit;
import io.restante.test.fixture.RestLeases;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Soak;
import io.restante.test.harness.TwoNodes;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.request.Refusals;
import io.restante.test.route.ScheduleCalls;
import io.restante.test.start.Timers;
import io.restante.test.topic.RestTopic;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A rotation of the keys for encryption and hashing, node by node, as the operations guide
 * describes it. The tests are its steps, in order. With {@code -Psoak}, a node is killed in each
 * batch of the re-encryption.
 */
@Tag("system")
@OnTwoNodes
@Isolated
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class KeyRotationIT {

  private static final int ENVELOPES = 250;
  private static final int BATCH = 100;
  private static final List<Integer> KILLS = Soak.ON ? List.of(50, 150, 240) : List.of(150);

  /**
   * Tables whose rows name a key. The rows of other tests are deleted first, because they would be
   * counted, too.
   */
  private static final List<String> ENCRYPTED =
      List.of(
          "envelope",
          "queue_body",
          "queue_intake",
          "prepared_part",
          "topic_latest",
          "record",
          "schedule_content",
          "saga_part",
          "queue_failure",
          "topic_failure",
          "inbox_failure",
          "idempotency_record",
          "mailbox_webhook",
          "domain_webhook",
          "push");

  private static final String PUSH_URL = "http://127.0.0.1:9/";
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir private static Path directory;

  private static OwnServer own;
  private static KeyCommand command;
  private static RestQueue ofCommit;
  private static String inDoubt;
  private static RestMailbox mailbox;
  private static RestMailbox drained;
  private static RestQueue queue;
  private static RestQueue target;
  private static RestQueue full;
  private static RestQueue takenInLater;
  private static RestTopic topic;
  private static RestCollection stock;
  private static List<RestLeases<?, ?>> withDeadLetter;
  private static String inboxRecord;
  private static String inboxReader;
  private static String pushed;
  private static String domainWebhook;
  private static long oldKey;
  private static long newKey;
  private static long oldHashKey;
  private static String oldCursor;
  private static Reply drain;
  private static Reencryption reencryption;

  @BeforeAll
  static void storeWithTheOldKey() throws Exception {
    own = TwoNodes.running();
    reencryption = new Reencryption(own);
    for (String table : ENCRYPTED) {
      reencryption.execute("DELETE FROM " + table);
    }
    command = new KeyCommand(directory.resolve("ear"), own.keyFile());
    TestDomain fixture = TestDomain.newDomain(own.admin(0));
    mailbox = fixture.mailbox(Map.of("retention", "UNTIL_FINALIZED"));
    drained = fixture.mailbox();
    submit(IntStream.range(0, ENVELOPES).mapToObj(i -> "m" + i).toList());
    queue = RestQueue.in(fixture, Map.of());
    queue.enqueueAll(IntStream.range(0, ENVELOPES).mapToObj(i -> "q" + i).toList());
    try (Steps application = Steps.on(own, 0)) {
      full = withRowInIntake(fixture, application);
      takenInLater = withRowInIntake(fixture, application);
    }
    ofCommit = Ledger.queue(Host.of(own, 1), Map.of());
    inDoubt = StuckCommit.sending(Host.of(own, 1), directory, ofCommit, "prepared");
    topic = RestTopic.withLatest(fixture, "before");
    topic.publish("copied", Map.of("key", "during")).expect(201);
    topic.publish("retained").expect(201);
    stock = RestCollection.in(fixture, Map.of());
    stock.writeAll(RestCollection.keys(BATCH + 1));
    target = RestQueue.in(fixture, Map.of());
    ScheduleCalls.create(target, "stored");
    pushed = RestQueue.in(fixture, Map.of()).path() + "/push";
    fixture.admin().put(pushed, Map.of("url", PUSH_URL)).expect(201);
    domainWebhook = "/domains/" + TestDomain.newDomain(own.admin(0)).domain() + "/webhook";
    fixture.admin().put(domainWebhook, Map.of("url", PUSH_URL)).expect(201);
    RestQueue failed = RestQueue.in(fixture, Map.of());
    failed.enqueue("dead").expect(201);
    RestGroup group = RestGroup.of(RestTopic.in(fixture, Map.of()), Map.of());
    group.publish("dead");
    withDeadLetter = List.of(failed, group);
    for (RestLeases<?, ?> source : withDeadLetter) {
      source.result("nack", source.take(), Map.of("final", true, "detail", "stored"));
    }
    storeFailureInTheInbox(fixture);
    drained.submit("drained").expect(201);
    drain = keyed(0, "drain").drain(1).expect(200);
    oldCursor = mailbox.pull("limit=10").expect(200).text("nextCursor");
  }

  /** The task for the errors of release 7 encrypts the text, so that no application is needed. */
  private static void storeFailureInTheInbox(TestDomain fixture) throws SQLException {
    reencryption.execute(
        "INSERT INTO inbox (domain, scope, message_id, message_type, message_version,"
            + " conversation_id, received_at, updated_at, attempts, last_error)"
            + " VALUES ('%s', 's', 'm', 't', 1, 'c', NOW(), NOW(), 1, 'Failure: stored')"
                .formatted(fixture.domain()));
    // A scheduled run may have the position, and then converts the row itself.
    reencryption.execute("REPLACE INTO inbox_conversion VALUES (1, '', '', '')");
    try (Management management = own.management(0)) {
      Timers.trigger(management, "encrypt old errors of the inbox");
    }
    inboxRecord = "/domains/" + fixture.domain() + "/inbox/s/messages/m";
    inboxReader =
        fixture
            .principal(fixture.grant("inbox:operate", "*"), fixture.grant("protected:read", "*"))
            .token();
  }

  private static RestQueue withRowInIntake(TestDomain fixture, Steps application) {
    RestQueue small =
        Steps.withGate(own::openDatabase, RestQueue.in(fixture, Map.of("maxStoredMessages", 2)));
    application.leaveInIntake(small, Map.of("payload", "in the intake"));
    return small;
  }

  @AfterAll
  static void closeConnection() throws SQLException {
    reencryption.close();
  }

  @Test
  @Order(1)
  void addedKeyIsNotYetUsedForEncryption() throws Exception {
    oldKey = command.run("encryption", "list").get(0);
    oldHashKey = command.run("hashing", "list").get(0);
    newKey = command.run("encryption", "add", "encryption").get(1);
    command.run("hashing", "add", "hashing");
    deployAgain(1);

    mailbox.as(own.admin(1)).submit("with-both-keys").expect(201);

    assertThat(keyOf("with-both-keys")).isEqualTo(oldKey);
    assertThat(use(1, oldKey).path("role").asText()).isEqualTo("PRIMARY");
    assertThat(use(1, newKey).path("role").asText()).isEqualTo("LATER");
    assertThat(tablesOf(0, oldKey)).containsAll(ENCRYPTED);
    assertThat(tablesOf(1, newKey)).isEmpty();
  }

  @Test
  @Order(2)
  void nodesWithDifferentPrimaryKeysReadEachOthersData() throws Exception {
    reencryption.holdAt(KILLS.get(0));
    command.run("encryption", "primary", "encryption", Long.toString(newKey));
    long newHashKey = command.run("hashing", "list").get(1);
    command.run("hashing", "primary", "hashing", Long.toString(newHashKey));
    deployAgain(0);

    for (int node = 0; node < 2; node++) {
      RestMailbox here = mailbox.as(own.admin(node));
      here.submit("from-" + node).expect(201);
      assertThat(keyOf("from-" + node)).isEqualTo(node == 0 ? newKey : oldKey);
      assertThat(here.pull("limit=5&cursor=" + oldCursor).expect(200).json().path("envelopes"))
          .hasSize(5);
      Reply replayed = keyed(node, "drain").drain(1).expect(200);
      assertThat(replayed.header("Idempotency-Replayed")).hasValue("true");
      assertThat(replayed.text()).isEqualTo(drain.text());
    }
    try (Management other = own.management(1)) {
      Timers.suspend(other, "take in messages of applications");
      takenInLater.put(Map.of("maxStoredMessages", 3)).expect(200);
      takenInLater.receive().expect(200);
      Timers.activate(other, "take in messages of applications");
    }
    assertThat(
            reencryption.number(
                "SELECT b.encryption_key FROM queue_body b JOIN queue q ON q.id = b.queue_id WHERE b.sequence = 3 AND q.name = '%s'"
                    .formatted(takenInLater.name())))
        .as("a message that is taken in gets the current key")
        .isEqualTo(newKey);

    topic.purge(2).expect(200);
    assertThat(
            reencryption.number(
                "SELECT encryption_key FROM topic_latest WHERE event_id = 'copied'"))
        .as("a copy gets the current key")
        .isEqualTo(newKey);
    String newCursor = mailbox.pull("limit=10").expect(200).text("nextCursor");
    mailbox.as(own.admin(1)).pull("cursor=" + newCursor).expect(200);
    for (int node = 0; node < 2; node++) {
      drained.submit("again-" + node).expect(201);
      Reply first = keyed(node, "key-" + node).drain(1).expect(200);
      Reply second = keyed(1 - node, "key-" + node).drain(1).expect(200);
      assertThat(second.header("Idempotency-Replayed")).hasValue("true");
      assertThat(second.text()).isEqualTo(first.text());
    }
    assertReadable(1);
    for (int sentTo = 0; sentTo < 2; sentTo++) {
      RestMailbox other = mailbox.as(own.admin(1 - sentTo));
      other.submit("from-" + sentTo).expect(200);
      Refusals.require(other.submit("from-" + sentTo, new byte[1]), 409, "MESSAGE_ID_CONFLICT");
      queue.as(own.admin(sentTo)).enqueue("to-" + sentTo).expect(201);
      RestQueue same = queue.as(own.admin(1 - sentTo));
      same.enqueue("to-" + sentTo).expect(200);
      Refusals.require(same.enqueue("to-" + sentTo, Map.of("payload", 1)), 409, "CONFLICT");
    }
  }

  @Test
  @Order(3)
  void reencryptionContinuesAfterItsNodeWasKilled() throws Exception {
    for (int i = 0; i < KILLS.size(); i++) {
      int place = KILLS.get(i);
      CompletableFuture<Void> run = CompletableFuture.runAsync(() -> reencryption.runOn(0));
      await()
          .atMost(Duration.ofSeconds(60))
          .until(
              () ->
                  reencryption.number(
                          "SELECT COUNT(*) FROM information_schema.processlist"
                              + " WHERE state = 'User lock'")
                      == 1);
      assertThat(mailbox.as(own.admin(1)).pull("after=20&limit=5").expect(200).json()).isNotEmpty();

      own.node(0).kill();

      reencryption.resume();
      assertThat(run.handle((done, failure) -> true)).succeedsWithin(Duration.ofSeconds(60));
      assertThat(
              reencryption.number("SELECT COUNT(*) FROM envelope WHERE encryption_key = " + newKey))
          .as("complete batches, and the envelope of the previous test")
          .isEqualTo((place - 1) / BATCH * BATCH + 1);
      assertReadable(1);
      if (i + 1 < KILLS.size()) {
        reencryption.holdAt(KILLS.get(i + 1));
      }
      own.node(0).start().awaitReady();
    }
    reencryption.complete();
    // A node whose primary key is the old one does not return to it.
    reencryption.runOn(1);

    assertThat(use(0, oldKey).path("encryptedAgain").asInt()).isGreaterThanOrEqualTo(2 * ENVELOPES);
    assertThat(tablesOf(0, oldKey)).as("the other node may use it").containsAll(ENCRYPTED);
    assertThat(
            reencryption.number("SELECT COUNT(*) FROM envelope WHERE encryption_key <> " + newKey))
        .isZero();
    assertThat(
            reencryption.number(
                "SELECT COUNT(*) FROM queue_body WHERE encryption_key <> " + newKey))
        .isZero();
    assertThat(RestQueue.deliveries(queue.as(own.admin(1)).receive(Map.of("maxMessages", 100))))
        .hasSize(100)
        .allSatisfy(
            given -> assertThat(given.payload().path("of").asText()).isEqualTo(given.messageId()));
    assertReadable(0);
    assertReadable(1);
  }

  @Test
  @Order(4)
  void keyCannotBeRemovedUntilNoRowNamesIt() throws Exception {
    deployAgain(1);
    assertThat(use(1, oldKey).path("role").asText()).isEqualTo("EARLIER");
    assertThat(use(1, oldKey).path("mayBeRetired").asBoolean()).isFalse();
    reencryption.passTime("1 HOUR");
    reencryption.complete();
    assertThat(tablesOf(0, oldKey)).containsExactly("idempotency_record");
    assertThat(use(1, oldKey).path("mayBeRetired").asBoolean()).isFalse();
    command.run("encryption", "remove", "encryption", Long.toString(oldKey));
    Path log = own.node(1).serverLog();
    long from = Files.size(log);

    try (Management management = own.management(1)) {
      management.execute(operation("undeploy", "deployment", "restante.ear"));
      assertThat(
              management
                  .answer(operation("deploy", "deployment", "restante.ear"))
                  .get("outcome")
                  .asString())
          .isEqualTo("failed");
      assertThat(Files.readString(log).substring((int) from))
          .contains("Setting restante.keys.file is")
          .contains("a file without the encryption keys [" + oldKey + "]")
          .contains("\"A key is missing\" in the operations guide");

      reencryption.execute("DELETE FROM idempotency_record WHERE encryption_key = " + oldKey);
      reencryption.passTime("1 DAY");
      reencryption.complete();
      assertThat(use(0, oldKey).path("mayBeRetired").asBoolean()).isTrue();
      command.run("hashing", "remove", "hashing", Long.toString(oldHashKey));
      management.execute(operation("deploy", "deployment", "restante.ear"));
    }
  }

  @Test
  @Order(5)
  void removalOfTheOldKeyInvalidatesItsCursorsAndKeepsBodiesReadable() throws Exception {
    Refusals.require(mailbox.as(own.admin(1)).pull("cursor=" + oldCursor), 400, "CURSOR_INVALID");
    assertThat(RestTopic.ids(topic.as(own.admin(1)).latest("")))
        .containsExactly("latest", "copied");
    assertThat(RestTopic.ids(topic.as(own.admin(1)).read(""))).containsExactly("retained");
    assertThat(RestCollection.keys(BATCH + 1))
        .allSatisfy(
            key -> assertThat(stock.as(own.admin(1)).read(key).text("value")).isEqualTo(key));
    assertThat(Steps.takeAll(full.as(own.admin(1)))).hasSize(3).endsWith("in the intake");
    own.admin(1).post("/admin/commits/" + inDoubt + "/finish", null).expect(204);
    assertThat(Ledger.take(ofCommit)).containsExactly("prepared");
    assertThat(own.admin(1).get(ScheduleCalls.saga(target)).text("data")).isEqualTo("stored");
    assertThat(own.admin(1).get(pushed).text("url")).isEqualTo(PUSH_URL);
    own.admin(1).delete(pushed).expect(204);
    assertThat(own.admin(1).get(domainWebhook).text("url")).isEqualTo(PUSH_URL);
    own.admin(1).delete(domainWebhook).expect(204);
    assertThat(own.admin(1).withToken(inboxReader).get(inboxRecord).text("lastError"))
        .isEqualTo("Failure: stored");
    for (RestLeases<?, ?> source : withDeadLetter) {
      assertThat(
              own.admin(1).get(source.path() + "/dead-letters").json().findValuesAsText("detail"))
          .containsExactly("stored");
    }
    ScheduleCalls.run(target.as(own.admin(1))).expect(201);
    ScheduleCalls.cancel(target.as(own.admin(1))).expect(200);
    assertThat(List.of(target.take(), target.take()))
        .allMatch(given -> given.payload().asText().equals("stored"));
    mailbox.as(own.admin(0)).pull("cursor=" + oldCursor).expect(200);
    assertReadable(1);
    assertThat(state(1).path("keys").findValuesAsText("key"))
        .containsExactly(Long.toString(newKey));

    assertThat(mailbox.as(own.admin(1)).submit("from-1").expect(200).text("duplicate"))
        .as("a duplicate whose digest was made with the removed hashing key")
        .isEqualTo("true");

    Reply replayed = keyed(1, "key-0").drain(1).expect(200);
    assertThat(replayed.header("Idempotency-Replayed"))
        .as("an answer that was stored while both hashing keys existed")
        .hasValue("true");
  }

  @Test
  @Order(6)
  void wrongKeyWithTheRightIdDecryptsNothingUntilItIsReplaced() throws Exception {
    Path backup =
        Files.copy(own.keyFile(), directory.resolve("backup"), StandardCopyOption.COPY_ATTRIBUTES);
    Files.writeString(own.keyFile(), JSON.writeValueAsString(withAnotherKey(backup)));
    deployAgain(1);
    RestMailbox here = mailbox.as(own.admin(1));

    Refusals.require(here.pull("limit=2"), 500, "STORAGE_DAMAGED");
    assertThat(here.count()).isEqualTo(ENVELOPES + 3);
    here.quarantine(1).expect(200);
    Refusals.require(here.release(1), 500, "STORAGE_DAMAGED");

    Files.copy(backup, own.keyFile(), StandardCopyOption.REPLACE_EXISTING);
    deployAgain(1);

    here.release(1).expect(204);
    assertReadable(1);
  }

  private static void submit(List<String> ids) {
    for (int from = 0; from < ids.size(); from += BATCH) {
      List<Map<String, Object>> items = new ArrayList<>();
      for (String id : ids.subList(from, Math.min(ids.size(), from + BATCH))) {
        items.add(
            RestMailbox.envelope(
                id, id.getBytes(StandardCharsets.UTF_8), Map.of("mailbox", mailbox.name())));
      }
      own.admin(0)
          .post("/domains/" + mailbox.domain() + "/envelopes", Map.of("items", items))
          .expect(200);
    }
  }

  /** Fails unless the node returns all pending envelopes with their bodies, which are their ids. */
  private static void assertReadable(int node) {
    List<JsonNode> envelopes = mailbox.as(own.admin(node)).pullAll(100);
    assertThat(envelopes).hasSizeGreaterThan(ENVELOPES);
    for (JsonNode envelope : envelopes) {
      assertThat(Base64.getDecoder().decode(envelope.path("body").asText()))
          .asString(StandardCharsets.UTF_8)
          .isEqualTo(envelope.path("messageId").asText());
    }
  }

  private static RestMailbox keyed(int node, String key) {
    RestClient client = own.admin(node).withKey(key);
    return drained.as(client);
  }

  private static long keyOf(String messageId) throws SQLException {
    return reencryption.number(
        "SELECT encryption_key FROM envelope WHERE message_id = '%s'".formatted(messageId));
  }

  private static JsonNode state(int node) {
    return own.admin(node).get("/admin/encryption").expect(200).json();
  }

  private static JsonNode use(int node, long key) {
    for (JsonNode use : state(node).path("keys")) {
      if (use.path("key").asLong() == key) {
        return use;
      }
    }
    throw new AssertionError("Key " + key + " is not in " + state(node));
  }

  private static List<String> tablesOf(int node, long key) {
    List<String> tables = new ArrayList<>();
    use(node, key).path("tables").forEach(table -> tables.add(table.asText()));
    return tables;
  }

  private static void deployAgain(int node) {
    try (Management management = own.management(node)) {
      management.execute(operation("redeploy", "deployment", "restante.ear"));
    }
  }

  /** Returns the key file with another encryption key under the id of the first one. */
  private static JsonNode withAnotherKey(Path file) throws IOException {
    JsonNode keys = JSON.readTree(file.toFile());
    JsonNode key = keys.path("encryption").path("key").get(0).path("keyData");
    byte[] value = Base64.getDecoder().decode(key.path("value").asText());
    value[value.length - 1] ^= 1;
    ((ObjectNode) key).put("value", Base64.getEncoder().encodeToString(value));
    return keys;
  }
}

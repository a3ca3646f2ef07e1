package io.restante.test.jms;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.GeneralLog;
import io.restante.test.harness.JmsServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnJmsServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.ServerLog;
import io.restante.test.queue.RestQueue;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jboss.dmr.ModelNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What each end of a delivery does to the message, and to the rows and sends of the bean. */
@OnJmsServer
class DeliveriesIT {
  private final OwnServer own = JmsServer.running();
  private final Application application = Application.on(own);

  @AfterEach
  void undeploy() {
    application.close();
  }

  @Test
  void rowAndReplyAndAcknowledgementAreOneLocalCommit(@TempDir Path directory) throws Exception {
    application.bean().deploy().awaitState(application.send("first"), "ACKED");
    // The first delivery gives both queues their gates. A snapshot without them lasts a second.
    patiently().during(Duration.ofSeconds(1)).until(() -> gates() == 2);
    GeneralLog log = GeneralLog.startInFile(own, directory);
    try {
      application.awaitState(application.send("second"), "ACKED");
    } finally {
      GeneralLog.stop(own);
    }

    List<String> statements = transactionWithTheBooking(log.text());
    assertThat(statements.get(0)).contains("insert into shop.booking");
    assertThat(statements.subList(1, statements.size()))
        .filteredOn(sql -> !sql.startsWith("select") || sql.contains("for update"))
        .satisfiesExactly(
            send -> assertThat(send).startsWith("insert into queue_intake"),
            acknowledgement ->
                assertThat(acknowledgement).startsWith("update queue_message set marked_at"));
    assertThat(application.rows())
        .containsExactly(application.text("first"), application.text("second"));
    assertThat(application.takeReplies()).isEqualTo(application.rows());
    try (Connection database = own.openDatabase();
        Statement query = database.createStatement();
        ResultSet row = query.executeQuery("SHOW GLOBAL STATUS LIKE 'Com_xa_start'")) {
      assertThat(row.next()).isTrue();
      assertThat(row.getLong(2)).isZero();
    }
  }

  private int gates() throws SQLException {
    try (Connection database = own.openDatabase();
        Statement query = database.createStatement();
        ResultSet row =
            query.executeQuery(
                "SELECT COUNT(*) FROM queue_gate g JOIN queue q ON q.id = g.queue_id WHERE q.name LIKE '%s%%'"
                    .formatted(application.name()))) {
      row.next();
      return row.getInt(1);
    }
  }

  /**
   * Returns the statements of one session, from the row of the bean until before the next commit.
   */
  private static List<String> transactionWithTheBooking(String log) {
    List<MatchResult> all =
        Pattern.compile("(\\d+) (?:query|execute)\\t(.*)")
            .matcher(log.toLowerCase(Locale.ROOT).replace("/* restante */ ", ""))
            .results()
            .toList();
    List<MatchResult> rest =
        all.stream().dropWhile(line -> !line.group(2).contains("shop.booking")).toList();
    List<String> ofSession =
        rest.stream()
            .filter(line -> line.group(1).equals(rest.get(0).group(1)))
            .map(line -> line.group(2))
            .toList();
    assertThat(ofSession).contains("commit");
    return ofSession.subList(0, ofSession.indexOf("commit"));
  }

  @Test
  void missingQueueIsCreatedWithThePolicyOfArtemis() {
    application.bean("maxSession=3").deploy();

    JsonNode queue = application.source().get().expect(200).json();
    assertThat(queue.path("maxAttempts").asInt()).isEqualTo(10);
    assertThat(queue.path("retryBaseMillis").asInt(-1)).isZero();
    assertThat(queue.path("payloadLimitBytes").asInt()).isEqualTo(1 << 20);
    assertThat(application.listed().path("source").asText()).isEqualTo(application.source().path());
    assertThat(application.listed().path("slots").asInt()).isEqualTo(3);
  }

  @Test
  void beanWithASelectorLeavesTheOtherMessages() {
    application.bean("messageSelector=region = 'eu'").deploy();
    String other = application.send("other");
    String text = application.text("mine");
    Map<String, Object> european = new HashMap<>(Application.body(text));
    european.put("headers", Map.of("region", "eu"));

    application.source().enqueue("mine", european).expect(201);

    application.awaitState("mine", "ACKED");
    assertThat(application.rows()).containsExactly(text);
    assertThat(application.source().state(other)).isEqualTo("READY");
  }

  @Test
  void failedAttemptLeavesNothingAndItsMessageKeepsItsPlace() {
    application.bean("maxSession=1").deploy().switchDelivery("stop-delivery");
    String first = application.send("once");
    String second = application.send("next");
    application.switchDelivery("start-delivery");

    application.awaitState(second, "ACKED");

    assertThat(application.calls())
        .containsExactly(
            first + " attempt 1", first + " attempt 2 redelivered", second + " attempt 1");
    assertThat(application.rows()).containsExactly(first, second);
    assertThat(application.takeReplies()).containsExactly(first, second);
  }

  @Test
  void eachKindOfFailureEndsAsADeadLetterWithItsRootCause() {
    application.source().put(Map.of("maxAttempts", 2, "retryBaseMillis", 0)).expect(201);
    application.bean().deploy();

    assertParked(application.send("throw"), "EXCEPTION", "ArithmeticException: secret");
    assertThat(application.listed().path("lastError").asText())
        .contains("ArithmeticException")
        .doesNotContain("secret");
    assertParked(application.send("mark"), "ROLLBACK", "marked for rollback");
    assertParked(application.send("long"), "ROLLBACK", "Data too long");
    assertThat(application.takeReplies()).isEmpty();
    application.replies().put(Map.of("maxStoredMessages", 1)).expect(200);
    assertParked(application.send("twice"), "ROLLBACK", "more than its whole quota");

    assertThat(application.rows()).isEmpty();
  }

  @Test
  void datasourceWithoutTheTableFailsWithTheCureAndKeepsTheMessage() {
    ModelNode add =
        Management.operation("add", "subsystem", "datasources", "data-source", "Second");
    add.get("jndi-name").set("java:jboss/datasources/Second");
    add.get("driver-name").set("h2");
    add.get("connection-url").set("jdbc:h2:mem:second");
    try (Management management = own.management(0)) {
      management.execute(add);
    }
    application.source().put(Map.of("maxAttempts", 2, "retryBaseMillis", 0)).expect(201);
    application.bean().deploy();

    assertParked(application.send("foreign"), "ROLLBACK", "restante_decision");

    assertThat(application.listed().path("lastError").asText())
        .contains("restante_decision", "Move from Artemis");
    assertThat(application.takeReplies()).isEmpty();
  }

  @Test
  void transactionThatTimesOutIsRepeated() {
    ServerLog log = ServerLog.fromNow(own);
    String text = application.bean("transactionTimeout=5").deploy().send("late");
    application.awaitGate(text);
    patiently().until(() -> log.lines().stream().anyMatch(line -> line.contains("ARJUNA012121")));

    application.open(text);

    assertThat(application.awaitState(text, "ACKED").path("attempts").asInt()).isEqualTo(2);
    assertThat(application.rows()).containsExactly(text);
    assertThat(application.takeReplies()).containsExactly(text);
  }

  @Test
  void lostLeaseFailsTheCommit() {
    String text = application.bean().deploy().send("hold");
    application.awaitGate(text);
    assertThat(application.listed().path("slotsInUse").asInt()).isOne();

    application.source().act("cancel", text).expect(200);
    application.open(text);

    patiently()
        .until(() -> application.listed().path("lastError").asText().contains("STALE_LEASE"));
    assertThat(application.rows()).isEmpty();
    assertThat(application.takeReplies()).isEmpty();
  }

  @Test
  void slowBeanAndSlowFlushKeepTheirLeasesAndDelayNoOtherMessage() {
    application.source().put(Map.of("maxLeaseSeconds", 6)).expect(201);
    application.bean().deploy();
    List<String> slow = List.of(application.send("hold"), application.send("flush"));
    slow.forEach(application::awaitGate);

    // The gates are closed, so a send or a delivery that waited for a lock would never end.
    AtomicInteger count = new AtomicInteger();
    patiently()
        .pollInterval(Duration.ofMillis(500))
        .during(Duration.ofSeconds(20))
        .untilAsserted(
            () ->
                application.awaitState(
                    application.send("quick" + count.incrementAndGet()), "ACKED"));
    slow.forEach(application::open);

    for (String text : slow) {
      assertThat(application.awaitState(text, "ACKED").path("attempts").asInt()).isOne();
    }
    assertThat(application.rows()).hasSize(count.get() + 2).doesNotHaveDuplicates();
  }

  @Test
  void beanWithoutATransactionIsAcknowledgedAfterItReturns() {
    String text = application.bean().withoutTransactions().deploy().send("plain-once");

    assertThat(application.awaitState(text, "ACKED").path("attempts").asInt()).isEqualTo(2);
    assertThat(application.takeReplies()).containsExactly(text, text);
  }

  @Test
  void runningDeliveryFinishesBeforeTheBeanStops() throws Exception {
    String running = application.bean().deploy().send("hold");
    application.awaitGate(running);

    CompletableFuture<Void> stop =
        CompletableFuture.runAsync(() -> application.switchDelivery("stop-delivery"));
    patiently().until(() -> !application.listed().has("source"));
    String waiting = application.send("later");
    assertThat(stop).isNotDone();
    application.open(running);
    stop.get(1, TimeUnit.MINUTES);

    assertThat(application.source().state(running)).isEqualTo("ACKED");
    assertThat(application.source().state(waiting)).isEqualTo("READY");
    application.switchDelivery("start-delivery");
    assertThat(application.awaitState(waiting, "ACKED").path("attempts").asInt()).isOne();
  }

  @Test
  void twentyBusyBeansLeaveConnectionsForRest() {
    IntStream.range(0, 20).forEach(i -> application.bean());
    application.deploy();
    List<String> texts =
        IntStream.range(0, 40).mapToObj(i -> application.send("flush" + i)).toList();

    // Each of these deliveries holds a connection, and the pool has 16.
    patiently()
        .during(Duration.ofSeconds(2))
        .until(() -> application.control("/waiting").size() == 8);
    RestQueue other = RestQueue.in(TestDomain.newDomain(own.admin(0)), Map.of());
    other.enqueue("m").expect(201);
    assertThat(other.drain()).containsExactly("m");

    texts.forEach(application::open);
    texts.forEach(text -> application.awaitState(text, "ACKED"));
    assertThat(application.rows()).containsExactlyInAnyOrderElementsOf(texts);
  }

  private void assertParked(String id, String reason, String cause) {
    JsonNode message = application.awaitState(id, "DEAD_LETTERED");
    assertThat(message.path("attempts").asInt()).isEqualTo(2);
    assertThat(message.path("reason").asText()).isEqualTo(reason);
    assertThat(message.path("detail").asText()).contains(cause);
  }
}

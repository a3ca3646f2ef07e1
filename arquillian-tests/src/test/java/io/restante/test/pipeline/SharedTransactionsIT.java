package io.restante.test.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.decision.Ledger;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.GeneralLog;
import io.restante.test.harness.InsideServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Together;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.start.Timers;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.WebhookReceiver;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Each task needs few transactions for 1,000 resources with one due row each. The count includes
 * those of all other timers in that time.
 */
@OnFaultServer
class SharedTransactionsIT {
  private static final int RESOURCES = 1_000;
  private static final int FEW = 250;
  private static final int THREADS = 4;

  private final OwnServer own = FaultServer.running();
  private final TestDomain domain = TestDomain.newDomain(own.admin(0));
  private final String domainPath = "/domains/" + domain.domain();
  private final Management management = own.management(0);
  private final List<String> suspended = new ArrayList<>();

  @AfterEach
  void reset() throws SQLException {
    try (management) {
      GeneralLog.stop(own);
      own.setClockOffset(0, Duration.ZERO);
      suspended.forEach(task -> Timers.activate(management, task));
    }
  }

  @Test
  void receiptsWakeUpsAndExpiryOfMailboxes() throws SQLException {
    List<RestMailbox> mailboxes = each(i -> domain.mailbox());
    RestMailbox held = domain.mailbox(Map.of("acknowledgements", "FINALIZED"));
    String sender = domain.admin().get("/whoami").text("principalId");
    String events = "outbox x JOIN mailbox r ON r.id = x.subject_id AND x.finished_at IS NULL";
    send(
        "/envelopes",
        i ->
            Map.of(
                "mailbox",
                held.name(),
                "messageId",
                "m" + i,
                "body",
                "",
                "acknowledgeTo",
                mailboxes.get(i).name()));
    management.switchJmsQueue("pause", "restante.ack");
    for (int from = 0; from < RESOURCES; from += 100) {
      held.acknowledge(
          sender, IntStream.range(from, from + 100).mapToObj(i -> "m" + i).toArray(String[]::new));
    }
    requireFew(events, () -> management.switchJmsQueue("resume", "restante.ack"));

    try (WebhookReceiver gateway = WebhookReceiver.start()) {
      domain
          .admin()
          .put(domainPath + "/webhook", Map.of("url", gateway.url("/"), "delaySeconds", 300))
          .expect(201);
      send(
          "/envelopes",
          i ->
              Map.of(
                  "mailbox",
                  mailboxes.get(i).name(),
                  "messageId",
                  "m",
                  "body",
                  "",
                  "ttlSeconds",
                  200));
      suspend("expire envelopes");
      requireFew(events, () -> own.setClockOffset(0, Duration.ofMinutes(6)));
      assertThat(gateway.calls()).as("calls for expired envelopes").isEmpty();
    }
    requireFew(
        "envelope x JOIN mailbox r ON r.id = x.mailbox_id AND x.kind = 0",
        trigger("expire envelopes"));
  }

  @Test
  void expiryOfRecords() throws SQLException {
    suspend("delete expired records");
    each(i -> RestCollection.in(domain, Map.of()).write("key", 1, 60).expect(201));
    own.setClockOffset(0, Duration.ofMinutes(2));

    requireFew(
        "record x JOIN collection r ON r.id = x.collection_id", trigger("delete expired records"));
  }

  @Test
  void expiryOfMessagesAndMovesOfDeadLetters() throws SQLException {
    suspend("apply due transitions of messages", "move dead letters to their queues");
    RestQueue target = RestQueue.in(domain, Map.of());
    List<RestQueue> queues =
        each(
            i ->
                RestQueue.in(
                    domain, Map.of("expiryQueue", target.name(), "defaultTtlSeconds", 60)));
    send("/messages", i -> RestQueue.message("m", Map.of("queue", queues.get(i).name())));
    own.setClockOffset(0, Duration.ofMinutes(2));
    String counters = "queue_counter x JOIN queue r ON r.id = x.queue_id AND ";

    requireFew(
        counters + "x.stored_messages > x.dead_letter_messages",
        trigger("apply due transitions of messages"));
    requireFew(
        counters + "x.dead_letter_messages > 0", trigger("move dead letters to their queues"));

    assertThat(target.counter("storedMessages")).isEqualTo(RESOURCES);
  }

  @Test
  void lastLeasesAndRetentionOfTopics() throws SQLException {
    suspend(
        "park events without attempts left", "remove old events", "delete rows of removed events");
    List<RestTopic> topics = each(i -> RestTopic.in(domain, Map.of("retainSeconds", 600)));
    List<RestGroup> groups = each(i -> RestGroup.of(topics.get(i), Map.of("maxAttempts", 1)));
    send("/events", i -> topics.get(i).item("e", Map.of()));
    each(i -> groups.get(i).take(Map.of("leaseSeconds", 300)));
    own.setClockOffset(0, Duration.ofMinutes(20));

    requireFew(
        "topic_progress x JOIN topic r ON r.id = x.topic_id AND x.dead_letters = 0",
        trigger("park events without attempts left"));
    each(i -> groups.get(i).delete().expect(204));
    requireFew(
        "topic_counter x JOIN topic r ON r.id = x.topic_id AND x.removed_events = 0",
        trigger("remove old events"));
    requireFew(
        "topic_body x JOIN topic r ON r.id = x.topic_id", trigger("delete rows of removed events"));
  }

  @Test
  void erasureOfDevices() throws SQLException {
    String task = "erase principals";
    suspend(task);
    send("/devices", i -> Map.of("name", "d" + i, "issueToken", true));
    send("/envelopes", i -> Map.of("mailbox", "d" + i, "messageId", "m", "body", ""));
    long commits = commits();
    GeneralLog.startInTable(own);

    for (int from = 0; from < RESOURCES; from += 100) {
      List<String> names = IntStream.range(from, from + 100).mapToObj(i -> "d" + i).toList();
      domain.admin().post(domainPath + "/device-erasures", Map.of("names", names)).expect(200);
    }

    assertThat(commits() - commits).as("commits of the requests").isLessThan(FEW);
    assertThat(statementsOfTransactionsWith("erasing_since=")).isBetween(1, 2 * RESOURCES - 1);
    assertThat(statementsRepeatedForEachResource())
        .singleElement()
        .asString()
        .startsWith("update principal ");
    GeneralLog.stop(own);
    long deletions = deletions();
    requireFew("device r", () -> activate(task));
    assertThat(deletions() - deletions).as("deletions of the task").isLessThan(RESOURCES);
  }

  @Test
  void claimOfTheInboxKeepsThePreparedStatementsOfItsConnection() throws SQLException {
    management.deploy(
        Ledger.archive("claims", Map.of(), "")
            .addAsWebInfResource(InsideServer.dependencies(), "jboss-deployment-structure.xml"));
    try {
      Ledger application = new Ledger(RestClient.at(own.rootUri(0).resolve("/claims")));
      long before = status("COM_STMT_PREPARE");

      IntStream.range(0, FEW).forEach(i -> application.commit("inbox " + domain.domain() + i));

      assertThat(status("COM_STMT_PREPARE") - before).isLessThan(FEW);
    } finally {
      management.remove("claims.war");
    }
  }

  @Test
  void erasureOfOneDeviceKeepsThePreparedStatementsOfItsConnection() throws SQLException {
    suspend("erase principals");
    send("/devices", i -> Map.of("name", "d" + i));
    long before = status("COM_STMT_PREPARE");

    each(i -> domain.admin().delete(domainPath + "/devices/d" + i).expect(202));

    assertThat(status("COM_STMT_PREPARE") - before).isLessThan(2L * RESOURCES);
    requireFew("device r", () -> activate("erase principals"));
  }

  /**
   * @param rows the due rows {@code x} of the resources {@code r}
   */
  private void requireFew(String rows, Runnable start) throws SQLException {
    String count =
        "SELECT COUNT(*) FROM %s JOIN domain d ON d.id = r.domain_id WHERE d.name = '%s'"
            .formatted(rows, domain.domain());
    assertThat(own.queryNumber(count)).as(rows).isEqualTo(RESOURCES);
    long before = commits();

    start.run();

    await().atMost(Duration.ofMinutes(1)).until(() -> own.queryNumber(count), left -> left == 0);
    long commits = commits() - before;
    System.out.printf("%d commits for %s%n", commits, rows);
    assertThat(commits).as("commits for " + rows).isBetween(1L, (long) FEW);
  }

  /** Leaves out the statements of the timers, whose number grows with the time of the test. */
  private int statementsOfTransactionsWith(String text) throws SQLException {
    Map<Long, List<String>> open = new HashMap<>();
    List<List<String>> transactions = new ArrayList<>();
    for (GeneralLog.Entry entry : GeneralLog.inTable(own)) {
      if (entry.sql().startsWith("set autocommit=") || !open.containsKey(entry.connection())) {
        transactions.add(new ArrayList<>());
        open.put(entry.connection(), transactions.getLast());
      }
      open.get(entry.connection()).add(entry.sql());
    }
    return transactions.stream()
        .filter(statements -> statements.stream().anyMatch(sql -> sql.contains(text)))
        .mapToInt(List::size)
        .sum();
  }

  /** Returns each of them up to its first parameter, also if it ran outside a transaction. */
  private List<String> statementsRepeatedForEachResource() throws SQLException {
    Map<String, Integer> counts = new HashMap<>();
    for (GeneralLog.Entry entry : GeneralLog.inTable(own)) {
      counts.merge(entry.sql().split("'|\\b\\d", 2)[0], 1, Integer::sum);
    }
    return counts.keySet().stream().filter(sql -> counts.get(sql) >= RESOURCES).toList();
  }

  private long commits() throws SQLException {
    return status("COM_COMMIT");
  }

  private long deletions() throws SQLException {
    return status("COM_DELETE") + status("COM_DELETE_MULTI");
  }

  private long status(String name) throws SQLException {
    return own.queryNumber(
        "SELECT variable_value FROM information_schema.global_status WHERE variable_name = '%s'"
            .formatted(name));
  }

  private Runnable trigger(String task) {
    return () -> Timers.trigger(management, task);
  }

  private void suspend(String... tasks) {
    suspended.addAll(List.of(tasks));
    List.of(tasks).forEach(task -> Timers.suspend(management, task));
  }

  private void activate(String task) {
    suspended.remove(task);
    Timers.activate(management, task);
  }

  private void send(String route, IntFunction<Map<String, ?>> item) {
    for (int from = 0; from < RESOURCES; from += 100) {
      domain
          .admin()
          .post(
              domainPath + route,
              Map.of("items", IntStream.range(from, from + 100).mapToObj(item).toList()))
          .expect(200);
    }
  }

  private static <T> List<T> each(IntFunction<T> work) {
    int share = RESOURCES / THREADS;
    return Together.call(
            THREADS,
            thread -> IntStream.range(thread * share, (thread + 1) * share).mapToObj(work).toList())
        .stream()
        .flatMap(List::stream)
        .toList();
  }
}

package io.restante.test.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.test.fixture.RestResource;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Collector;
import io.restante.test.harness.ExtendedServer;
import io.restante.test.harness.Management;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.OnExtendedServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Program;
import io.restante.test.jms.Example;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.record.RestCollection;
import io.restante.test.route.ScheduleCalls;
import io.restante.test.start.Timers;
import io.restante.test.topic.RestTopic;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node as operators watch it: with Prometheus, the alert rules, the board and a collector of
 * traces. It is the first class on its server, because it checks the totals of the database.
 */
@OnExtendedServer
@Order(1)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class MonitoringIT {
  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** Everything in a query that is not the name of a metric. */
  private static final Pattern NO_METRIC =
      Pattern.compile(
          "\\{[^}]*}|\\[[^]]*]|\\b(by|on) \\([^)]*\\)|\\b(sum|max|and|or|unless|group_left|offset)\\b|\\w+\\(|\\b\\d\\w*");

  @TempDir private static Path directory;

  private static Collector collector;
  private static OwnServer own;
  private static Management management;
  private static Prometheus prometheus;

  private final TestDomain domain = TestDomain.newDomain(own.admin(0));

  @BeforeAll
  static void start() throws IOException {
    own = ExtendedServer.running();
    collector = ExtendedServer.collector();
    management = own.management(0);
    prometheus = new Prometheus(directory, own.node(0).managementPort());
    await()
        .atMost(LIMIT)
        .ignoreExceptions()
        .until(() -> !prometheus.query("restante_health_status").isEmpty());
  }

  @AfterAll
  static void stop() {
    prometheus.close();
    management.close();
    own.setClockOffset(0, Duration.ZERO);
  }

  /** At the first start after the scripts, three warnings of WildFly come before its filters. */
  @Test
  @Order(0)
  void startLogsNoWarning() throws IOException {
    assertThat(Files.readAllLines(own.node(0).serverLog()))
        .isNotEmpty()
        .filteredOn(
            line ->
                line.matches("\\S+ \\S+ (WARN|ERROR) .*")
                    && !line.matches(".* WFLY(LOG0012|ELY00023|ELY01084): .*"))
        .isEmpty();
  }

  @Test
  @Order(1)
  void gaugesShowTheCountersOfEachKindAndNoNameOfAMailbox() {
    RestQueue queue = RestQueue.in(domain, Map.of("maxStoredMessages", 10, "maxAttempts", 1));
    queue.enqueueAll(List.of("1", "2", "3", "4"));
    queue.result("nack", queue.take());
    queue.take(Map.of("leaseSeconds", 300));
    RestTopic topic = RestTopic.in(domain, Map.of("maxEvents", 20, "whenFull", "REFUSE"));
    RestGroup group = RestGroup.of(topic, Map.of("maxAttempts", 1));
    group.publish("1", "2", "3", "4", "5");
    group.result("nack", group.take());
    group.take();
    RestCollection stock = RestCollection.in(domain, Map.of("maxRecords", 4));
    stock.write("lamp", 1).expect(201);
    domain.mailbox().submit("1").expect(201);
    ScheduleCalls.create(domain);

    Scrape scrape = scrape();

    Map<String, Double> ofQueue =
        Map.of(
            "stored_messages",
            4.0,
            "in_flight_messages",
            1.0,
            "dead_letter_messages",
            1.0,
            "quota_ratio",
            0.4,
            "paused",
            0.0);
    ofQueue.forEach(
        (name, value) ->
            assertThat(
                    scrape.value(
                        "restante_queue_" + name, "domain", domain.domain(), "name", queue.name()))
                .as(name)
                .isEqualTo(value));
    assertThat(scrape.value("restante_queues_dead_letter_messages")).isEqualTo(1);
    assertThat(scrape.value("restante_topic_stored_events", "name", topic.name())).isEqualTo(5);
    assertThat(scrape.value("restante_topic_quota_ratio", "name", topic.name())).isEqualTo(0.25);
    assertThat(
            scrape.value("restante_group_lag_events", "topic", topic.name(), "name", group.name()))
        .isEqualTo(4);
    assertThat(scrape.value("restante_group_unfinished_events", "name", group.name())).isEqualTo(1);
    assertThat(scrape.value("restante_group_dead_letter_events", "name", group.name()))
        .isEqualTo(1);
    assertThat(scrape.value("restante_collection_quota_ratio", "name", stock.name()))
        .isEqualTo(0.25);
    assertThat(scrape.value("restante_mailboxes_pending_envelopes")).isEqualTo(1);
    assertThat(scrape.value("restante_schedules", "state", "ACTIVE")).isEqualTo(1);
    assertThat(scrape.value("restante_sagas", "state", "RUNNING")).isEqualTo(1);
    assertThat(scrape.text()).doesNotContain(domain.mailbox().name());

    queue.delete(true).expect(204);
    assertThat(scrape().text()).doesNotContain(queue.name());
  }

  @Test
  @Order(2)
  void eachFaultFiresItsAlertUntilItIsRepaired() {
    RestQueue filling = RestQueue.in(domain, Map.of("maxStoredMessages", 2));
    RestQueue failing = RestQueue.in(domain, Map.of("maxAttempts", 1));
    RestQueue source = RestQueue.in(domain, Map.of());
    RestQueue target = RestQueue.in(domain, Map.of("maxStoredMessages", 1));
    Map<String, ?> forward = Map.of("domain", target.domain(), "queue", target.name());
    source.caller().put(source.path() + "/forward", forward).expect(201);
    RestMailbox forwarded = domain.mailbox(Map.of("retention", "UNTIL_FINALIZED"));
    source.caller().put(forwarded.path() + "/forward", Map.of("queue", target.name())).expect(201);
    RestQueue pushed = RestQueue.in(domain, Map.of());
    Map<String, ?> closedPort = Map.of("url", "http://127.0.0.1:9/");
    pushed.caller().put(pushed.path() + "/push", closedPort).expect(201);
    scrape();
    await()
        .atMost(LIMIT)
        .until(() -> !prometheus.query("restante_queues_dead_letter_messages == 0").isEmpty());

    RestQueue expiring = RestQueue.in(domain, Map.of("defaultTtlSeconds", 1));
    expiring.enqueue("1").expect(201);
    filling.enqueueAll(List.of("1", "2"));
    failing.enqueue("1").expect(201);
    failing.result("nack", failing.take());
    source.enqueueAll(List.of("1", "2"));
    forwarded.submitAll(List.of("1", "2"));
    pushed.enqueue("1").expect(201);
    awaitAlerts(filling, "RestanteQueueNearlyFull");
    awaitAlerts(failing, "RestanteQueueDeadLettersRise");
    awaitAlerts(source, "RestanteForwardFailing");
    awaitAlertsOfNode("alertname='RestantePushFailing'", 1);
    awaitAlertsOfNode("alertname='RestanteMailboxForwardFailing'", 1);

    awaitAlerts(expiring, "RestanteQueueMessagesExpire");

    expiring.delete(false).expect(204);
    filling.drain();
    failing.act("redrive", "1").expect(200);
    failing.drain();
    target.put(Map.of("maxStoredMessages", 100)).expect(200);
    pushed.caller().delete(pushed.path() + "/push").expect(204);
    pushed.drain();
    awaitAlertsOfNode("alertname='RestantePushFailing'", 0);
    awaitAlertsOfNode("alertname='RestanteMailboxForwardFailing'", 0);
    awaitAlerts(filling);
    awaitAlerts(failing);
    awaitAlerts(source);
    awaitAlerts(expiring);
  }

  @Test
  @Order(3)
  void consumerThatStopsFiresItsAlertUntilItReturns() {
    RestQueue queue = RestQueue.in(domain, Map.of());
    RestQueue paused = RestQueue.in(domain, Map.of());
    RestGroup group = RestGroup.of(RestTopic.in(domain, Map.of()), Map.of());
    queue.enqueue("1").expect(201);
    paused.enqueue("1").expect(201);
    paused.pause().expect(200);
    group.publish("1");

    own.setClockOffset(0, Duration.ofMinutes(6));
    awaitAlerts(queue, "RestanteQueueNotConsumed");
    awaitAlerts(paused, "RestanteQueuePaused");
    awaitAlerts(group, "RestanteGroupStalled");
    awaitCheck("clock", 1);

    queue.drain();
    group.consume(1);
    awaitAlerts(queue);
    awaitAlerts(group);
    own.setClockOffset(0, Duration.ZERO);
    awaitCheck("clock", 0);
  }

  @Test
  @Order(4)
  void eachQueryNamesMetricsThatExistAndEachPanelHasData() throws Exception {
    Program check = Program.of("promtool", "check", "rules", Prometheus.RULES.toString()).start();
    List<String> ofBoard =
        new ObjectMapper()
                .readTree(Path.of("../docs/monitoring/grafana.json").toFile())
                .findValuesAsText("expr")
                .stream()
                .map(
                    query ->
                        query
                            .replace("$job", "restante")
                            .replace("$domain", ".*")
                            .replace("$__rate_interval", "10m"))
                .toList();
    JsonNode rules = prometheus.data("/rules");
    List<String> existing = new ArrayList<>();
    prometheus.data("/label/__name__/values").forEach(name -> existing.add(name.asText()));
    domain.admin().get("/none").expect(404);

    check.awaitSuccess();
    assertThat(rules.findValuesAsText("health")).hasSizeGreaterThan(20).containsOnly("ok");
    assertThat(
            Stream.concat(ofBoard.stream(), rules.findValuesAsText("query").stream())
                .flatMap(MonitoringIT::metricsOf))
        .hasSizeGreaterThan(60)
        .isSubsetOf(existing);
    await()
        .atMost(LIMIT)
        .untilAsserted(
            () ->
                assertThat(ofBoard)
                    .filteredOn(query -> prometheus.query(query).isEmpty())
                    .isEmpty());
    assertThat(rules.findValuesAsText("runbook"))
        .allSatisfy((ThrowingConsumer<String>) MonitoringIT::requireSection);
  }

  @Test
  @Order(5)
  void smallQueueInTroubleIsShownBesideTheHundredLargest() {
    for (int i = 0; i < 101; i++) {
      RestQueue.in(domain, Map.of()).enqueueAll(List.of("1", "2", "3", "4", "5"));
    }
    RestQueue small = RestQueue.in(domain, Map.of("maxStoredMessages", 1));
    small.enqueue("1").expect(201);

    Scrape scrape = scrape();

    assertThat(scrape.series("restante_queue_stored_messages"))
        .hasSize(100)
        .allMatch(each -> each.value() == 5);
    assertThat(scrape.value("restante_queues_stored_messages")).isGreaterThanOrEqualTo(506);
    assertThat(scrape.value("restante_queues")).isGreaterThanOrEqualTo(102);
    assertThat(scrape.value("restante_queue_quota_ratio", "name", small.name())).isEqualTo(1);
  }

  @Test
  @Order(6)
  void spanContinuesTheTraceOfTheCallerAndHasNoNameIdOrBody() {
    String trace = "4bf92f3577b34da6a3ce929d0e0e4736";
    String parent = "00f067aa0ba902b7";
    RestQueue queue = RestQueue.in(domain, Map.of());
    queue.enqueue("secret-id", Map.of("payload", "secret-body")).expect(201);
    queue.caller().get(queue.path() + "/messages?state=secret-query").expect(400);

    queue
        .as(queue.caller().with("traceparent", "00-" + trace + "-" + parent + "-01"))
        .inspect("secret-id")
        .expect(200);

    await()
        .atMost(LIMIT)
        .untilAsserted(() -> assertThat(collector.received().contains(bytes(trace))).isTrue());
    assertThat(
            List.of(
                bytes(parent),
                "GET /v1/domains/{domain}/queues/{queue}/messages/{",
                "url.scheme",
                "restante.refusal.code",
                "VALIDATION_FAILED"))
        .allMatch(collector.received()::contains);
    assertThat(List.of("secret-", queue.name(), domain.domain(), own.adminToken(), "/health/"))
        .noneMatch(collector.received()::contains);
    assertThat(collector.paths()).containsExactly("/v1/traces");
  }

  @Test
  @Order(7)
  void version3ScrapesWithItsLineOfTheManual(@TempDir Path other) throws IOException {
    assumeTrue(Files.exists(Prometheus.VERSION_3), ".ci/prometheus-3 has not installed version 3");
    // With more than 100 queues, a scrape of a busy node takes seconds.
    prometheus.close();
    try (Prometheus third =
        new Prometheus(
            Prometheus.VERSION_3.toString(), 2, "10s", other, own.node(0).managementPort())) {
      await()
          .atMost(LIMIT)
          .ignoreExceptions()
          .untilAsserted(
              () -> {
                assertThat(third.query("restante_health_status")).isNotEmpty();
                assertThat(third.data("/rules").findValuesAsText("health")).containsOnly("ok");
              });
    }
  }

  private static Scrape scrape() {
    Timers.trigger(management, Scrape.GAUGES);
    return new Scrape(Metrics.all(own.node(0)));
  }

  private static void awaitAlerts(RestResource<?> resource, String... alerts) {
    await()
        .atMost(LIMIT)
        .pollInterval(Duration.ofMillis(300))
        .untilAsserted(
            () -> {
              Timers.trigger(management, Scrape.GAUGES);
              assertThat(prometheus.firing(resource.domain(), resource.name()))
                  .containsExactly(alerts);
            });
  }

  private static void awaitCheck(String check, int alerts) {
    Timers.trigger(management, "report the readiness of this node");
    awaitAlertsOfNode("alertname='RestanteNotReady', check='" + check + "'", alerts);
  }

  private static void awaitAlertsOfNode(String labels, int alerts) {
    await().atMost(LIMIT).until(() -> prometheus.query("ALERTS{" + labels + "}").size() == alerts);
  }

  private static Stream<String> metricsOf(String query) {
    return Pattern.compile("\\w+")
        .matcher(NO_METRIC.matcher(query).replaceAll(" "))
        .results()
        .map(MatchResult::group);
  }

  private static void requireSection(String runbook) throws IOException {
    String page = runbook.substring(0, runbook.indexOf('#'));
    String heading = runbook.substring(page.length() + 1).replace('-', ' ');
    assertThat(Files.readString(Path.of("../docs/operations", page)))
        .containsIgnoringCase("## " + heading + "\n");
  }

  private static String bytes(String hex) {
    return new String(HexFormat.of().parseHex(hex), StandardCharsets.ISO_8859_1);
  }

  @Test
  @Order(6)
  void beanContinuesTheTraceOfItsMessageInItsSends() {
    String trace = "0af7651916cd43dd8448eb211c80319c";
    String sender = "b7ad6b7169203331";
    try (Management management = own.management(0)) {
      management.deploy(Example.archive());
      RestQueue confirmations = RestQueue.named(own.admin(0), "main", "confirmations");
      confirmations.put(Map.of());
      RestQueue.named(own.admin(0), "main", "orders")
          .enqueue(
              "traced",
              Map.of(
                  "payload",
                  "lamp",
                  "headers",
                  Map.of("traceparent", "00-" + trace + "-" + sender + "-01")))
          .expect(201);

      String[] sent =
          confirmations
              .receive(Map.of("waitSeconds", 20))
              .json()
              .findValue("traceparent")
              .asText()
              .split("-", -1);

      assertThat(sent).contains(trace).doesNotContain(sender);
      await()
          .atMost(LIMIT)
          .until(
              () ->
                  Stream.of(bytes(sent[2]), bytes(sender), "process queues/orders")
                      .allMatch(collector.received()::contains));
      management.remove("example.war");
    }
  }
}

package io.restante.test.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.ctl.Restantectl;
import io.restante.ctl.terminal.Terminal;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.ServerLog;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.WebhookReceiver;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What keeps an operator from a mistake, and what shows one afterwards. */
@Tag("slow")
class SafeguardsIT {

  private final TestDomain domain = TestDomain.newDomain();

  @TempDir Path directory;

  private Ctl ctl;

  @BeforeEach
  void create() {
    ctl = Ctl.of(domain, directory);
    ctl.ok("create queue orders");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          queue q | maxAttempts=1 | maxAttempts: 5 -> 1
          queue q | defaultTtlSeconds=1d | defaultTtlSeconds: none -> 86400
          mailbox m | maxPendingBytes=10MiB | -> 10485760
          topic t | maxBytes=1.5GB | -> 1500000000
          group news/g | retryBaseMillis=2s | retryBaseMillis: 1000 -> 2000
          collection c | maxRecords=7 | -> 7
          schedule s --set every=PT1H --set send={"queue":"orders","payload":1} | graceSeconds=2m | -> 120
          forward orders --set queue=other | prefix=eu | prefix: none -> eu
          """)
  void auditHasOldAndNewValues(String thing, String setting, String change) {
    ctl.ok("create topic news");
    ctl.ok("create queue other");
    ctl.ok("create " + thing);
    String name = thing.replaceFirst(" --.*", "");
    ctl.ok("set " + name + " " + setting);

    JsonNode changes = ctl.json("audit --limit 1 -d " + domain.domain()).findValue("changes");

    assertThat(changes)
        .singleElement()
        .asString()
        .contains(setting.replaceFirst("=.*", ": "), change);
    ctl.ok("delete " + name + " --yes");
  }

  @Test
  void grantWithATypoHasAWarningAndTheAuditOfItsDomainShowsIt() {
    String shop = domain.principal().id();
    String grant = " " + shop + " queue:enqueue=queue/invoices";

    assertThat(ctl.run("grant add" + grant).expect(0).err())
        .contains("Did you mean queues/invoices?");
    assertThat(ctl.ok("status")).contains("GRANT_NEVER_MATCHES", shop);
    ctl.ok("grant remove" + grant);

    assertThat(ctl.ok("status")).doesNotContain(shop);
    assertThat(ctl.ok("audit -d " + domain.domain()))
        .contains("added queue:enqueue=queue/invoices", "removed queue:enqueue=queue/invoices");
    assertThat(ctl.run("audit --limit 1").err()).contains("all domains");
  }

  @Test
  void pushSetNamesWhatReturnsToItsDefaultAndNoSecret() {
    try (WebhookReceiver endpoint = WebhookReceiver.start()) {
      ctl.ok("push set orders --body payload " + endpoint.url("/a-secret"));

      assertThat(ctl.run("push set orders " + endpoint.url("/b-secret")).expect(0).err())
          .contains("body: \"PAYLOAD\" -> \"DELIVERY\", the default")
          .doesNotContain("-secret");
      assertThat(ctl.ok("audit -d " + domain.domain()))
          .contains("body: PAYLOAD -> DELIVERY")
          .doesNotContain("-secret");
      ctl.ok("push delete orders --yes");
    }
  }

  @Test
  void scheduleWithoutItsItemIsSkippedOnlyOnRequest() {
    Ctl file =
        ctl.reading(
            "{version: 1, domains: {%s: {queues: {new: {}}, schedules: {night: {every: PT1H, send: {queue: new}}}}}}"
                .formatted(domain.domain()));

    assertThat(file.run("apply -").expect(2).err()).contains("--skip-incomplete");
    file.run("apply - --skip-incomplete --prune").expect(2);
    assertThat(file.run("apply - --skip-incomplete").expect(5).err())
        .contains("Cannot create schedule", "night");
    ctl.ok("show queue new");
  }

  @Test
  void pruneKeepsWhatApplicationsHaveCreated() {
    ctl.ok("export -o all.yaml -d " + domain.domain());
    ctl.ok("export -o some.yaml --without mailboxes -d " + domain.domain());
    ctl.ok("create mailbox bob");

    ctl.ok("apply some.yaml --prune");
    ctl.ok("apply all.yaml --prune --keep mailboxes");
    assertThat(pruneInATerminal("\n")).isEqualTo(2);
    ctl.ok("show mailbox bob");

    assertThat(pruneInATerminal("y\n")).isZero();
    ctl.run("show mailbox bob").expect(4);
  }

  @Test
  void pruneKeepsDevices() {
    String phone = TestDomain.unique("phone");
    ctl.ok("create principal " + phone + " --set kind=DEVICE");
    Ctl file = ctl.reading("{version: 1, principals: {}}");

    assertThat(file.run("diff - --prune").expect(1).out()).contains(phone);
    assertThat(file.run("diff - --prune --keep devices").out()).isNotEmpty().doesNotContain(phone);
  }

  private int pruneInATerminal(String answer) {
    OutputStream unread = OutputStream.nullOutputStream();
    Terminal terminal =
        new Terminal(
            new ByteArrayInputStream(answer.getBytes(UTF_8)),
            unread,
            unread,
            ctl.environment(),
            directory);
    return Restantectl.run(terminal.withPerson(), "apply", "all.yaml", "--prune");
  }

  @Test
  void purgeCountsFirst() {
    ctl.ok("send orders 1");
    ctl.ok("send orders 2 --not-before 1h");

    assertThat(ctl.run("purge orders").expect(2).err()).contains("would remove 2 messages");
    assertThat(ctl.ok("purge orders --dry-run --before 1d")).contains("0 messages");
    assertThat(ctl.json("purge orders --dry-run --yes").path("purged").asInt()).isEqualTo(2);
    assertThat(ctl.json("purge orders --yes").path("purged").asInt()).isEqualTo(2);
  }

  @Test
  void onlyAnEmptyDomainCanBeDeleted() {
    String delete = "delete domain " + domain.domain() + " --yes";
    assertThat(ctl.run(delete).expect(4).err()).contains("has a queue");
    ctl.run("delete domain main --yes").expect(4);
    ctl.ok("delete queue orders --yes");

    ctl.ok(delete);

    assertThat(ctl.ok("list domains")).doesNotContain(domain.domain());
    RestQueue.named(domain, "orders").put(Map.of()).expect(404);
  }

  @Test
  void logNamesDeadLettersAtALimitedRate() {
    ServerLog log = ServerLog.fromNow();
    RestQueue queue = RestQueue.in(domain, Map.of("maxAttempts", 1));
    queue.enqueueAll(IntStream.range(0, 50).mapToObj(i -> "m" + i).toList());
    List<String> tokens =
        RestQueue.deliveries(queue.receive(Map.of("maxMessages", 50))).stream()
            .map(RestQueue.Given::token)
            .toList();

    queue.settle("nack", tokens, Map.of("reason", "NO_STOCK", "detail", "a secret")).expect(200);

    await()
        .untilAsserted(
            () ->
                assertThat(log.lines())
                    .filteredOn(line -> line.contains(queue.name()))
                    .hasSizeBetween(1, 20)
                    .allMatch(
                        line ->
                            line.matches(".*the id m\\d+, the reason NO_STOCK.*")
                                && !line.contains("secret")));
  }

  @Test
  void mistypedDeadLetterQueueShowsBeforeTheFirstDeadLetter() {
    ctl.ok("set queue orders deadLetterQueue=faild");

    assertThat(ctl.ok("status")).contains("there is no queue faild");
  }

  @Test
  void errorsNameTheirCause() throws IOException {
    assertThat(ctl.ok("-d help --json help send")).isEqualTo(ctl.ok("send --help"));
    assertThat(ctl.reading("{\n  // our queues\n  \"version\": 1\n}").run("diff -").expect(2).err())
        .contains("input:2:", "no comments");
    Files.writeString(directory.resolve("wide"), "RESTANTE_NODE=a", StandardCharsets.UTF_16);
    assertThat(ctl.run("preflight --environment wide").expect(2).err()).contains("UTF-16");
    assertThat(
            RestQueue.named(domain, "orders")
                .as(domain.principal().client())
                .enqueue("large", Map.of("payload", "x".repeat(3 << 20)))
                .expect(413)
                .text())
        .contains("queue:enqueue");
    RestTopic topic = RestTopic.in(domain, Map.of());
    assertThat(
            domain
                .admin()
                .with("Content-Type", "application/cloudevents+json")
                .post(
                    topic.path() + "/events",
                    Map.of(
                        "specversion", "1.0", "id", "1", "source", "s", "type", "t", "myTag", "x"))
                .expect(400)
                .text())
        .contains("myTag", "without capitals");
  }
}

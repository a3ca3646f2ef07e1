package io.restante.test.decision;

import static io.restante.test.jms.Application.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.test.decision.backend.RowWriter;
import io.restante.test.fixture.TestDomain.Grant;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.Soak;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A backend on two nodes sends jobs to devices, each in the transaction of a row in its PostgreSQL.
 * Its MDBs store the reports of outcomes and of devices. Each node and each database is killed
 * under this load.
 */
@OnOwnServer
@Isolated
@Tag("system")
class BackendBooksIT {
  /** It has no common divisor with 3 and 4, so each device gets each kind of job. */
  private static final int DEVICES = 7;

  private static final List<String> QUEUES = List.of("outcomes", "uplink");
  private static final List<String> ROWS_OF_MDBS = List.of("outcome:", "report:");

  private final List<Ledger> backends = new ArrayList<>();
  private final List<Handheld> devices = new ArrayList<>();
  private final AtomicInteger attempts = new AtomicInteger();
  private final AtomicInteger failures = new AtomicInteger();
  private final Map<Integer, String> answers = new ConcurrentHashMap<>();
  private volatile boolean isStopping;
  private volatile boolean hasEnded;
  private OwnServer own;
  private ShopDatabase postgres;
  private String backendId;

  @Test
  void eachJobHasOneOutcomeAndEachReportOfADeviceArrivesOnceAndInOrder() throws IOException {
    try (ShopDatabase database = ShopDatabase.postgres(false);
        OwnServer servers =
            OwnServer.builder()
                .nodes(2)
                .script("93-default-jms")
                .property("restante.mailbox.ttl.minimum", "PT1S")
                .start()) {
      postgres = database;
      own = servers;
      setUp();
      List<CompletableFuture<Void>> load = new ArrayList<>();
      try {
        backends.forEach(backend -> load.add(repeat(100, () -> sendJob(backend))));
        devices.forEach(device -> load.add(repeat(250, device::work)));
        for (int round = 0; round < Soak.repeats(1, 4); round++) {
          killUnderLoad(() -> own.node(0).kill());
          killUnderLoad(() -> own.database().kill());
          killUnderLoad(() -> own.node(1).kill());
          killUnderLoad(() -> postgres.killDuring(this::awaitFailedJobs));
        }
        awaitProgress();
        isStopping = true;
        load.forEach(CompletableFuture::join);
      } finally {
        hasEnded = true;
      }
      awaitRest();

      assertJobs();
      assertReportsOfDevices();
      assertThat(Host.of(own, 0).inconsistent("main")).isEmpty();
    }
  }

  private void setUp() {
    postgres.execute(Ledger.table("postgresql"));
    backendId = createBackend();
    // A lease that a kill has orphaned blocks its key until it expires.
    Map<String, ?> policy =
        Map.of(
            "ordering", "STRICT_PER_KEY",
            "retryBaseMillis", 0,
            "maxAttempts", 100,
            "maxLeaseSeconds", 8);
    QUEUES.forEach(name -> queue(name).put(policy).expect(201));
    own.admin(0).put(Handheld.UPLINK, Map.of("retention", "UNTIL_FINALIZED")).expect(201);
    own.admin(0)
        .put(Handheld.UPLINK + "/forward", Map.of("queue", "uplink", "deviceNames", true))
        .expect(201);
    IntStream.range(0, DEVICES).forEach(i -> devices.add(new Handheld(own, "driver-" + i)));
    for (int node = 0; node < own.size(); node++) {
      Host host = Host.of(own, node);
      postgres.addTo(host, "Shop");
      host.deploy(Ledger.archive("backend", Map.of(), "").addPackage(RowWriter.class.getPackage()));
      backends.add(new Ledger(host.application("backend")));
    }
    // The load ignores failures, so it would hide the cause of a wrong set-up.
    devices.forEach(Handheld::work);
  }

  /** Returns the id of a new principal. The default one of JMS may not submit to mailboxes. */
  private String createBackend() {
    Reply principal =
        own.admin(0)
            .post("/principals", Map.of("name", "backend", "kind", "APPLICATION"))
            .expect(201);
    String id = principal.text("principalId");
    List<Grant> grants =
        List.of(
            new Grant("main", "mailbox:submit", "mailboxes/driver-*"),
            new Grant("main", "queue:enqueue", "queues/outcomes"));
    own.admin(0)
        .with("If-Match", "\"" + principal.text("policyEpoch") + "\"")
        .put("/principals/" + id + "/grants", Map.of("grants", grants))
        .expect(200);
    return id;
  }

  /** Repeats the work, also after failures. Ends with a success, so no request stays in doubt. */
  private CompletableFuture<Void> repeat(int pauseMillis, Runnable work) {
    return CompletableFuture.runAsync(
        () ->
            patiently()
                .dontCatchUncaughtExceptions()
                .pollInterval(Duration.ofMillis(pauseMillis))
                .atMost(Duration.ofMinutes(Soak.size(6, 20)))
                .ignoreExceptions()
                .until(
                    () -> {
                      if (hasEnded) {
                        return true;
                      }
                      work.run();
                      return isStopping;
                    }),
        task -> Thread.ofPlatform().name("backend-books").start(task));
  }

  /** No job is sent twice. If its result is unknown, its row shows whether it has committed. */
  private String sendJob(Ledger backend) {
    int job = attempts.getAndIncrement();
    String result =
        backend.run(
            "as backend;row Shop job:%1$d;send /mailboxes/%2$s x _AMQ_DUPL_ID=%1$d restanteReportTo=outcomes%3$s"
                .formatted(job, deviceOf(job).name(), hasKey(job) ? " restanteReplaceKey=k" : ""));
    answers.put(job, result);
    if (!result.equals(Ledger.COMMITTED)) {
      failures.incrementAndGet();
    }
    return result;
  }

  private void killUnderLoad(Runnable kill) {
    awaitProgress();
    kill.run();
    own.startMissing();
  }

  private void awaitFailedJobs() {
    int before = failures.get();
    patiently().until(() -> failures.get() >= before + 4);
  }

  /** Waits until each node commits jobs, and both MDBs store rows. */
  private void awaitProgress() {
    for (Ledger backend : backends) {
      patiently()
          .pollInterval(Duration.ofMillis(200))
          .ignoreExceptions()
          .until(() -> sendJob(backend), Ledger.COMMITTED::equals);
    }
    for (String prefix : ROWS_OF_MDBS) {
      int before = postgres.rows(prefix).size();
      patiently().alias("more " + prefix).until(() -> postgres.rows(prefix).size() >= before + 20);
    }
  }

  /** Waits for each stage in the order of the flow, so that no further row can follow. */
  private void awaitRest() {
    awaitNoRows("prepared_part");
    awaitNoRows("envelope");
    // If a kill has lost a published event, the outbox repeats it only after two minutes.
    for (int node = 0; node < own.size(); node++) {
      own.setClockOffset(node, Duration.ofMinutes(3));
    }
    awaitNoRows("outbox WHERE finished_at IS NULL");
    QUEUES.forEach(name -> Ledger.awaitEmpty(queue(name)));
  }

  private void awaitNoRows(String source) {
    patiently()
        .alias("no rows in " + source)
        .until(() -> own.queryNumber("SELECT COUNT(*) FROM " + source), rows -> rows == 0);
  }

  private void assertJobs() throws IOException {
    ObjectMapper json = new ObjectMapper();
    Map<String, JsonNode> reports = new HashMap<>();
    for (String row : postgres.rows("outcome:")) {
      JsonNode report = json.readTree(row.substring("outcome:".length()));
      assertThat(reports.put(report.required("messageId").asText(), report)).as(row).isNull();
    }
    List<String> rows = postgres.rows("job:");
    answers.forEach(
        (job, answer) ->
            assertThat(List.of(rows.contains("job:" + job), reports.containsKey(job.toString())))
                .as("the row and the report of job %d, whose answer was %s", job, answer)
                .isIn(
                    List.of(true, true),
                    List.of(answer.equals(Ledger.COMMITTED), answer.equals(Ledger.COMMITTED))));
    assertThat(reports.keySet().stream().map(job -> "job:" + job))
        .containsExactlyInAnyOrderElementsOf(rows);
    assertThat(reports.values().stream().map(BackendBooksIT::outcome).distinct())
        .containsExactlyInAnyOrder("ACKNOWLEDGED", "DISCARDED", "REPLACED", "EXPIRED");

    for (int job = 0; job < attempts.get(); job++) {
      String query = "/envelopes/status?messageId=" + job + "&sender=" + backendId;
      Reply status = own.admin(job % 2).get(deviceOf(job).mailbox() + query);
      JsonNode report = reports.get(Integer.toString(job));
      if (report == null) {
        status.expect(404);
      } else {
        assertAgrees(job, report, status.expect(200).json());
      }
    }
  }

  private void assertAgrees(int job, JsonNode report, JsonNode status) {
    String both = report + " " + status;
    String id = Integer.toString(job);
    assertThat(report.required("mailbox").asText()).as(both).isEqualTo(deviceOf(job).name());
    assertThat(outcome(report))
        .as(both)
        .isEqualTo(outcome(status))
        .isIn(Handheld.choice(id), "EXPIRED", hasKey(job) ? "REPLACED" : "EXPIRED")
        .isEqualTo(deviceOf(job).confirmedOutcomes().getOrDefault(id, outcome(report)));
    assertThat(report.path("reason").asText()).as(both).isEqualTo(status.path("reason").asText());
    assertThat(Instant.parse(report.required("time").asText()))
        .as(both)
        .isEqualTo(Instant.parse(status.required("finalizedAt").asText()));
  }

  private void assertReportsOfDevices() {
    int all = 0;
    for (Handheld device : devices) {
      assertThat(postgres.rows("report:" + device.name() + " "))
          .isNotEmpty()
          .isEqualTo(device.expectedRows());
      all += device.expectedRows().size();
    }
    assertThat(postgres.rows("report:")).hasSize(all);
  }

  private static String outcome(JsonNode json) {
    return json.required("outcome").asText();
  }

  private static boolean hasKey(int job) {
    return job % 3 == 0;
  }

  private Handheld deviceOf(int job) {
    return devices.get(job % DEVICES);
  }

  private RestQueue queue(String name) {
    return RestQueue.named(own.admin(0), "main", name);
  }
}

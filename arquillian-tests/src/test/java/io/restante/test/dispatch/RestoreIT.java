package io.restante.test.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.harness.Dispatch;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.Management;
import io.restante.test.harness.OnTwoNodes;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Soak;
import io.restante.test.harness.Together;
import io.restante.test.harness.TwoNodes;
import io.restante.test.request.Refusals;
import io.restante.test.start.Timers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Two nodes on a restored database, with each way of noticing alone. The tests deploy the EAR
 * again, which has the effect of a restart in a fraction of its time.
 */
@OnTwoNodes
@Isolated
class RestoreIT {
  private static final String SETTING = "restante.start-restored";
  private static final String REPORT = "report that this node runs";

  /** The loops for due work cannot be triggered. In this time, each looks at least once. */
  private static final Duration ROUNDS = Duration.ofSeconds(2);

  private final OwnServer nodes = TwoNodes.running();
  private final RestClient admin = nodes.admin(0);
  private final WaitingWork work = new WaitingWork(nodes);
  private final Set<Integer> undeployed = new HashSet<>();
  private RestClient client;
  private long lastLostPosition;
  private int lostWebhookCalls;

  @TempDir private Path directory;

  @AfterEach
  void leaveBothNodesRunning() {
    List.copyOf(undeployed).forEach(this::deploy);
    TwoNodes.running();
    Dispatch.forceRunning(admin);
    awaitOnBothNodes("RUNNING");
    work.close();
  }

  @Test
  @Tag("system")
  void beatFileShowsTheRestoreAndALaterNodeDoesNotNoticeItAgain() throws Exception {
    restoreBackup();

    deploy(0);
    requireRestored(0);
    admin.post("/admin/restored", Map.of()).expect(200);
    deploy(1);

    requirePausedUntilTheResume();
  }

  @Test
  @Tag("system")
  void settingShowsTheRestoreOnceAlsoIfItStaysSet() throws Exception {
    restoreBackup();
    Files.delete(beatFile(0));
    Files.writeString(beatFile(1), "damaged");

    try (LiveSettings settings = nodes.settings(0)) {
      settings.set(SETTING, "true");
      deploy(0);
      deploy(1);
      requireRestored(0);
      requireRestored(1);
      admin.post("/admin/restored", Map.of()).expect(200);
      undeploy(0);
      deploy(0);
    }

    requirePausedUntilTheResume();
  }

  /** After a failover to a replica that lacks commits, the beat is lower while the nodes run. */
  @Test
  void runningNodesNoticeLostCommits() {
    int before = noticedRestores().size();

    nodes.executeBesideTheNodes("UPDATE installation SET beat = 0");

    awaitOnBothNodes("RESTORED");
    Dispatch.pause(admin);
    assertThat(Dispatch.state(admin)).isEqualTo("RESTORED");
    admin.post("/admin/restored", Map.of("resume", true)).expect(200);
    reportOnBothNodes();
    awaitOnBothNodes("RUNNING");
    assertThat(noticedRestores()).hasSize(before + 1).first().asString().contains("lost commits");
  }

  @Test
  void killsAndConcurrentReportsNeverSetRestored() {
    List<String> before = noticedRestores();

    for (int kill = 0; kill < Soak.repeats(1, 20); kill++) {
      reportOnBothNodes();
      nodes.node(kill % 2).kill();
      TwoNodes.running();
    }
    reportOnBothNodes();

    assertThat(Dispatch.state(admin)).isEqualTo("RUNNING");
    assertThat(noticedRestores()).isEqualTo(before);
  }

  /** Backs up the waiting work, lets the nodes do it, stops them, and restores the backup. */
  private void restoreBackup() throws SQLException {
    Path dump = directory.resolve("restante.sql");
    client = work.client();
    Dispatch.pause(admin);
    awaitOnBothNodes("PAUSED");
    work.store();
    nodes.database().dumpTo(dump);
    work.requireWaiting(0);
    Dispatch.resume(admin);
    List<JsonNode> lost = work.awaitDone(0);
    assertThat(lost).hasSize(2);
    lastLostPosition = lost.get(1).path("position").asLong();
    reportOnBothNodes();
    undeploy(0);
    // The second node stops with a much higher beat than the first one.
    report(1, 20);
    undeploy(1);
    lostWebhookCalls = work.webhookCalls();

    nodes.database().restoreFrom(dump);
    // The pause only kept the work waiting. A real backup catches work in a running installation.
    nodes.executeBesideTheNodes("UPDATE installation SET dispatch = 'RUNNING'");
  }

  private void requireRestored(int node) {
    Dispatch.awaitOnNode(nodes.rootUri(node), "RESTORED");
    RestClient administrator = nodes.admin(node);
    Refusals.require(work.refunds().as(client).read(""), 503, "UNAVAILABLE");
    // For a scrape, the grant decides also in this state.
    Refusals.require(client.get("/metrics"), 403, "FORBIDDEN");
    Refusals.require(work.refunds().as(administrator).publish("early"), 503, "UNAVAILABLE");
    Refusals.require(administrator.post("/admin/dispatch/resume", null), 409, "CONFLICT");
    administrator.post("/admin/check", Map.of("domain", work.refunds().domain())).expect(200);
    runTimers(node);
  }

  private void requirePausedUntilTheResume() {
    assertThat(Dispatch.state(admin)).isEqualTo("PAUSED");
    awaitOnBothNodes("PAUSED");
    work.refunds().as(client).read("").expect(200);
    runTimers(0);
    runTimers(1);
    await()
        .pollInterval(Duration.ofMillis(500))
        .during(ROUNDS)
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> work.requireWaiting(lostWebhookCalls));
    work.completePaidSaga();

    Dispatch.resume(nodes.admin(1));

    assertThat(work.awaitDone(lostWebhookCalls))
        .singleElement()
        .satisfies(
            refund -> {
              assertThat(refund.path("payload").asText()).isEqualTo("unpaid");
              assertThat(refund.path("position").asLong()).isGreaterThan(lastLostPosition);
            });
  }

  private void runTimers(int node) {
    try (Management management = nodes.management(node)) {
      for (String task : List.of("expire envelopes", "forward messages", "publish outbox events")) {
        Timers.trigger(management, task);
      }
    }
  }

  private void reportOnBothNodes() {
    assertThat(Together.call(2, node -> report(node, 3))).allMatch(Files::exists);
  }

  /** Lets a node report. Returns its beat file. */
  private Path report(int node, int times) {
    try (Management management = nodes.management(node)) {
      for (int report = 0; report < times; report++) {
        Timers.trigger(management, REPORT);
      }
    }
    return beatFile(node);
  }

  /** Returns the details of the audit records, the newest first. */
  private List<String> noticedRestores() {
    return admin
        .get("/admin/audit?action=dispatch.restored")
        .expect(200)
        .json()
        .findValuesAsText("detail");
  }

  private void awaitOnBothNodes(String state) {
    Dispatch.awaitOnNode(nodes.rootUri(0), state);
    Dispatch.awaitOnNode(nodes.rootUri(1), state);
  }

  private Path beatFile(int node) {
    return nodes.node(node).dataDirectory().resolve("restante-beat");
  }

  private void undeploy(int node) {
    onEar(node, "undeploy");
    undeployed.add(node);
  }

  private void deploy(int node) {
    onEar(node, "deploy");
    undeployed.remove(node);
    nodes.node(node).awaitReady();
  }

  private void onEar(int node, String operation) {
    try (Management management = nodes.management(node)) {
      management.execute(Management.operation(operation, "deployment", "restante.ear"));
    }
  }
}

package io.restante.test.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Rows;
import java.time.Duration;
import java.util.Map;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** WildFly runs all timers and all asynchronous calls on one pool of ten threads. */
@Tag("slow")
class LateTimersIT {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final RestClient application = RestClient.at(TestServer.rootUri().resolve("/busy"));

  @Test
  void urgentTasksRunWhileAnApplicationOccupiesThePool() {
    RestQueue queue = RestQueue.in(TestDomain.newDomain(), Map.of());
    ServerLog log = ServerLog.fromNow();
    TestServer.management()
        .deploy(
            ShrinkWrap.create(WebArchive.class, "busy.war")
                .addClasses(BusyApplication.class, SlowReports.class));
    try {
      application.post("/calls", "{}").expect(200);

      Timers.without(
          "apply due transitions of messages",
          () -> {
            queue
                .enqueue("m1", Map.of("notBefore", TestServer.now().plusSeconds(3).toString()))
                .expect(201);
            await("a suspended task does not run")
                .during(Duration.ofSeconds(6))
                .atMost(LIMIT)
                .until(() -> isUnchanged(queue));
          });
      await("the delay ends").atMost(Duration.ofSeconds(15)).until(() -> !isUnchanged(queue));

      await().atMost(LIMIT).until(() -> findings().contains("\"timers\""));
      assertThat(readiness()).isEqualTo("DEGRADED");
      assertThat(log.lines()).filteredOn(line -> line.contains("EJB timers are late")).hasSize(1);
    } finally {
      application.delete("/calls").expect(200);
      await().atMost(LIMIT).until(() -> readiness().equals("UP"));
      TestServer.management().remove("busy.war");
      Timers.trigger("report the readiness of this node");
    }
    assertThat(findings()).doesNotContain("\"timers\"");
  }

  /** A node without a heartbeat would have the finding SILENT in place of that of a check. */
  private static String findings() {
    return RestClient.admin().get("/domains/main/overview").expect(200).text();
  }

  private static String readiness() {
    return RestClient.at(TestServer.rootUri().resolve("health"))
        .get("/ready")
        .expect(200)
        .text("status");
  }

  /** Reads the row, because a request may apply the transition itself. */
  private static boolean isUnchanged(RestQueue queue) {
    return Rows.count(
            "SELECT m.state_version FROM queue_message m JOIN queue q ON q.id = m.queue_id WHERE q.name = ?",
            queue.name())
        == 1;
  }
}

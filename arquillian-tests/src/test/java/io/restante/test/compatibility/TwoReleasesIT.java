package io.restante.test.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.atomic.AtomicWorkload;
import io.restante.test.durability.Workloads;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.topic.GroupWorkload;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * A rolling upgrade under load: a node of this build joins one of the previous release, and the old
 * node restarts on the new schema. Each request goes to either node.
 */
@OnOwnServer
@Tag("system")
class TwoReleasesIT {
  private static final int OLD = 0;
  private static final int NEW = 1;

  private volatile int nodesInBalancer = 1;

  @TestFactory
  Stream<DynamicTest> noWriteIsLostOrDoubled(@TempDir Path scratch)
      throws IOException, InterruptedException {
    Path released = ReleasedBuild.ear(Baseline.PREVIOUS, scratch);
    try (OwnServer own = OwnServer.builder().nodes(2).ear(OLD, released).build()) {
      own.database().start();
      own.node(OLD).start().awaitReady();
      RestClient admin =
          RestClient.atAnyOf(
                  () -> own.baseUri(ThreadLocalRandom.current().nextInt(nodesInBalancer)))
              .withToken(own.adminToken());
      try (Workloads workloads =
          new Workloads(new AtomicWorkload(admin), new GroupWorkload(own, admin))) {
        workloads.start();
        workloads.awaitProgress();

        join(own);
        workloads.awaitProgress();

        own.node(OLD).restart().awaitReady();
        workloads.awaitProgress();
        assertThat(check(own, OLD, "schema")).isEqualTo(check(own, NEW, "schema"));
        workloads.verify();

        for (int node : List.of(OLD, NEW)) {
          assertThat(Metrics.ofPipeline(own.node(node), "queue", "batch_requests_sum"))
              .isPositive();
        }
        return workloads.results();
      }
    }
  }

  private void join(OwnServer own) {
    own.node(NEW).start().awaitReady();
    nodesInBalancer = 2;
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> check(own, NEW, "nodes").equals("1 with an earlier build"));
  }

  private static String check(OwnServer own, int node, String name) {
    Reply ready = RestClient.at(own.rootUri(node).resolve("health")).get("/ready");
    for (JsonNode check : ready.json().path("checks")) {
      if (check.path("name").asText().equals(name)) {
        return check.path("detail").asText();
      }
    }
    throw new AssertionError(ready);
  }
}

package io.restante.test.monitoring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The age of the oldest due work, as a metric and as a finding of the overview. */
@Tag("slow")
class DueWorkIT {
  private static final String TASK = "delete old tombstones";
  private static final String MEASURE = "measure the oldest due work";
  private static final String METRIC = "restante_task_oldest_due_seconds";

  private final TestDomain domain = TestDomain.newDomain();

  @Test
  void taskThatFallsBehindIsShownUntilItHasCaughtUp() {
    RestMailbox mailbox = domain.mailbox();
    mailbox.submit("m1").expect(201);
    mailbox.acknowledge(domain.admin().get("/whoami").text("principalId"), "m1");
    Timers.without(
        TASK,
        () -> {
          Rows.change(
              "UPDATE tombstone SET finalized_at = finalized_at - INTERVAL 31 DAY WHERE mailbox_id = ?",
              Rows.mailbox(domain.domain(), mailbox.name()).get("id"));
          // A search begins at the start of the index at least once a minute.
          await()
              .atMost(Duration.ofMinutes(2))
              .untilAsserted(
                  () -> {
                    Timers.trigger(MEASURE);
                    assertThat(age()).isBetween(86_000.0, 87_000.0);
                  });
          assertThat(findings(domain.admin())).isEmpty();

          IntStream.range(0, 7).forEach(i -> Timers.trigger(MEASURE));

          assertThat(findings(domain.admin()))
              .singleElement()
              .asString()
              .contains("TASK_BEHIND", "nodes/", "due for 144");
          assertThat(findings(domain.principalWith("admin").client())).isEmpty();
        });

    Timers.triggerForBackdatedRows(TASK);
    Timers.trigger(MEASURE);

    assertThat(age()).isLessThan(60);
    assertThat(findings(domain.admin())).isEmpty();
  }

  private static double age() {
    return Metrics.all(TestServer.process())
        .lines()
        .filter(line -> line.startsWith(METRIC) && line.contains("task=\"" + TASK + "\""))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .findAny()
        .orElseThrow();
  }

  private List<JsonNode> findings(RestClient caller) {
    List<JsonNode> found = new ArrayList<>();
    caller
        .get("/domains/" + domain.domain() + "/overview")
        .expect(200)
        .json()
        .required("findings")
        .forEach(found::add);
    return found.stream().filter(finding -> finding.path("code").asText().equals(TASK)).toList();
  }
}

package io.restante.test.mailbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.queue.RestQueue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** A mailbox that shows outcomes and replaces envelopes, and a queue for its reports. */
public record ReportedJobs(RestMailbox mailbox, RestQueue reports) {
  public static final Map<String, Object> SETTINGS =
      Map.of("retention", "TIMED", "acknowledgements", "OUTCOME");

  public static ReportedJobs in(TestDomain domain) {
    return new ReportedJobs(domain.mailbox(SETTINGS), RestQueue.in(domain, Map.of()));
  }

  /**
   * Fails unless one envelope has replaced the other, and is the only pending one. Acknowledges it,
   * and expects exactly the reports of these two envelopes.
   */
  public void requireReplacement(String replaced, String pending) {
    assertThat(mailbox.pendingIds()).containsExactly(pending);
    assertThat(RestMailbox.ids(mailbox.drain(10))).containsExactly(pending);

    await().atMost(Duration.ofSeconds(30)).until(() -> reports.counter("storedMessages") >= 2);
    List<JsonNode> all =
        RestQueue.deliveries(reports.receive(Map.of("maxMessages", 10))).stream()
            .map(RestQueue.Given::payload)
            .toList();
    assertThat(all)
        .map(report -> report.path("messageId").asText() + " " + report.path("outcome").asText())
        .containsExactlyInAnyOrder(replaced + " REPLACED", pending + " ACKNOWLEDGED");
    for (JsonNode report : all) {
      assertThat(report.path("mailbox").asText()).isEqualTo(mailbox.name());
      assertThat(report.hasNonNull("reason")).isFalse();
      assertThat(Instant.parse(report.path("time").asText())).isAfter(Instant.EPOCH);
    }
  }
}

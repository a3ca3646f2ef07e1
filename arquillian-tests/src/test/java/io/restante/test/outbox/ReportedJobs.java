package io.restante.test.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Envelopes of one sender in one mailbox, whose outcomes are reported to one queue. */
record ReportedJobs(TestPrincipal sender, RestMailbox mailbox, RestQueue queue) {
  static final Duration LIMIT = Duration.ofMinutes(1);
  static final Map<String, String> OUTCOME = Map.of("acknowledgements", "OUTCOME");

  /** Creates the sender, the mailbox and the queue. */
  static ReportedJobs in(TestDomain domain, Map<String, ?> queuePolicy) {
    return new ReportedJobs(
        domain.principalWith("mailbox:submit", "queue:enqueue"),
        domain.mailbox(OUTCOME),
        RestQueue.in(domain, queuePolicy));
  }

  void submit(String id, Map<String, ?> more) {
    Map<String, Object> fields = new HashMap<>(more);
    fields.put("reportTo", queue.name());
    mailbox.as(sender).submit(id, new byte[1], fields).expect(201);
  }

  void acknowledge(String... ids) {
    assertThat(mailbox.acknowledge(sender.id(), ids)).containsOnly("COMMITTED");
  }

  /** Submits envelopes, and acknowledges them in one transaction. */
  void complete(String... ids) {
    for (String id : ids) {
      submit(id, Map.of());
    }
    acknowledge(ids);
  }

  /** Returns the query that counts the mailbox's outbox events with a condition. */
  String countEvents(String condition) {
    return """
    SELECT COUNT(*) FROM outbox o JOIN mailbox m ON m.id = o.subject_id
      WHERE o.event_type = 'REPORT' AND m.name = '%s' AND %s
    """
        .formatted(mailbox.name(), condition);
  }

  /** Receives and acknowledges messages until it has a number of them. Returns their payloads. */
  List<JsonNode> take(int number) {
    List<JsonNode> reports = new ArrayList<>();
    await()
        .atMost(LIMIT)
        .until(
            () -> {
              for (RestQueue.Given given :
                  RestQueue.deliveries(queue.receive(Map.of("maxMessages", 100)))) {
                reports.add(given.payload());
                queue.settle("ack", given).expect(200);
              }
              return reports.size() >= number;
            });
    return reports;
  }

  /** Does the same, and returns the ids of the envelopes. */
  List<String> takeIds(int number) {
    return take(number).stream().map(report -> report.path("messageId").asText()).toList();
  }
}

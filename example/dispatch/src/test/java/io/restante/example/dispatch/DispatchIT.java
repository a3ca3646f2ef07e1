package io.restante.example.dispatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.client.json.JsonObject;
import io.restante.junit.RestanteArchiveTest;
import io.restante.junit.TestDevice;
import io.restante.junit.TestRestante;
import io.restante.mailbox.PullQuery;
import io.restante.queue.QueueAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
@RestanteArchiveTest
class DispatchIT {
  private static final JsonObject OUTCOME = JsonObject.of("acknowledgements", "OUTCOME");
  private static final Duration LIMIT = Duration.ofSeconds(30);

  @Test
  void jobsReachTheirDriverAndReportsComeBack(TestRestante restante, @TempDir Path data)
      throws Exception {
    Backend backend = Backend.deploy(restante);
    TestDevice driver = restante.device("driver-17", OUTCOME, "reports");
    Handheld handheld = new Handheld(restante, driver, data);

    // The device is offline, so it gets only the last revision of each job.
    assertThat(backend.call("POST", "4711", "driver=driver-17&address=Dock+1")).isEqualTo(204);
    assertThat(backend.call("PUT", "4711", "address=Dock+2")).isEqualTo(204);
    assertThat(backend.call("POST", "4712", "driver=driver-17&address=Mill")).isEqualTo(204);
    assertThat(backend.call("DELETE", "4712", "")).isEqualTo(204);
    await()
        .atMost(LIMIT)
        .until(() -> pending(driver), List.of("job-4711-v2", "job-4712-v2")::equals);
    assertThat(handheld.sync())
        .containsExactly("Job 4711: Dock 2", "Job 4712: cancelled", "0 sent, 0 waiting");
    backend.awaitJob("4711", "outcome", "ACKNOWLEDGED");
    backend.awaitJob("4712", "outcome", "ACKNOWLEDGED");

    // The report survives the end of the process that has stored it.
    handheld.deliver("4711", "Signed by Kim");
    assertThat(handheld.sync()).containsExactly("1 sent, 0 waiting");
    backend.awaitJob("4711", "receipt", "Signed by Kim");

    // Another driver cannot report on this job.
    QueueAddress reports = restante.queue("device-reports", JsonObject.of("maxAttempts", 1));
    Handheld other = new Handheld(restante, restante.device("driver-18", OUTCOME, "reports"), data);
    other.deliver("4711", "Lost");
    other.sync();
    await()
        .atMost(LIMIT)
        .untilAsserted(
            () ->
                assertThat(restante.client().queues().deadLetters(reports))
                    .singleElement()
                    .satisfies(dead -> assertThat(dead.text("detail")).contains("driver-18")));
    backend.awaitJob("4711", "receipt", "Signed by Kim");

    // If Restante refuses the envelope, the row is not stored either.
    assertThat(backend.call("POST", "4713", "driver=driver-99&address=Mill")).isEqualTo(500);
    assertThat(backend.call("GET", "4713", "")).isEqualTo(404);

    // A wrong request sends nothing.
    assertThat(backend.call("POST", "4711", "driver=driver-17&address=Mill")).isEqualTo(409);
    assertThat(backend.call("PUT", "4712", "address=Mill")).isEqualTo(409);
    assertThat(backend.call("PUT", "4711", "address=+")).isEqualTo(400);
    assertThat(backend.call("POST", "4713", "driver=reports&address=Mill")).isEqualTo(400);
    assertThat(backend.call("DELETE", "4713", "")).isEqualTo(404);
    assertThat(pending(driver)).isEmpty();
  }

  private static List<String> pending(TestDevice device) {
    PullQuery query = new PullQuery(device.mailbox(), 0, 10, null);
    return device.client().mailboxes().pull(query, Duration.ZERO).envelopes().stream()
        .map(envelope -> envelope.messageId())
        .toList();
  }
}

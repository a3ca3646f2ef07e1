package io.restante.client.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.http.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class StepLoopTest extends OfflineCase {
  @Test
  void failureNamesTheDeviceToTheListenerButNotInTheLog() throws Exception {
    receive(ALICE, "a");
    execute("UPDATE received_message SET content = x'01'");
    CompletableFuture<String> reported = new CompletableFuture<>();
    StepLoop loop =
        new StepLoop(
            "handler",
            new Backoff(Duration.ofHours(1), Duration.ofHours(1)),
            key -> pending().isEmpty() ? StepLoop.IDLE : StepLoop.AGAIN,
            (key, failure) -> reported.complete(key + " " + failure.getMessage()));
    List<String> lines = new CopyOnWriteArrayList<>();
    Logger log = Logger.getLogger(SecureMessageClient.class.getName());
    log.setFilter(line -> !lines.add(line.getMessage()));
    try {
      loop.start(List.of("alice"));

      assertThat(reported.get(1, TimeUnit.MINUTES)).startsWith("alice ").contains("/alice/");
    } finally {
      loop.stop();
      log.setFilter(null);
    }
    assertThat(lines)
        .singleElement()
        .asString()
        .contains("handler has failed", "STORAGE_DAMAGED", "received_message/*")
        .doesNotContain("alice");
  }
}

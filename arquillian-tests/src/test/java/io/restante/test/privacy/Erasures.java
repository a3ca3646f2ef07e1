package io.restante.test.privacy;

import static org.awaitility.Awaitility.await;

import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.start.Timers;
import java.time.Duration;

/** The erasures of the shared server. */
public final class Erasures {

  private Erasures() {}

  /** Runs the task that erases, until the device or the principal with this path is gone. */
  public static void awaitEnd(RestClient admin, String path) {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> {
              runTask();
              return admin.get(path).status() == 404;
            });
  }

  static void runTask() {
    TestServer.passTime(Duration.ofSeconds(3));
    Timers.trigger("erase principals");
  }
}

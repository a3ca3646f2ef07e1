package io.restante.test.input;

import static org.awaitility.Awaitility.await;

import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.time.Duration;

/** The report of a node of an earlier build, which the shared server notices. */
final class EarlierBuild {
  private static final String NOTICED = "with an earlier build";

  private EarlierBuild() {}

  static void during(Runnable test) {
    Rows.change(
        "INSERT INTO node (name, instance, encryption_key, seen_at)"
            + " SELECT 'earlier', 'i1', encryption_key, seen_at + INTERVAL 1 HOUR FROM node WHERE name = ?",
        TestServer.process().node());
    try {
      awaitNoticed(true);
      test.run();
    } finally {
      Rows.change("DELETE FROM node WHERE name = 'earlier'");
      awaitNoticed(false);
    }
  }

  private static void awaitNoticed(boolean noticed) {
    RestClient health = RestClient.at(TestServer.rootUri().resolve("health"));
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            () -> {
              Timers.trigger("report that this node runs");
              return health.get("/ready").text().contains(NOTICED) == noticed;
            });
  }
}

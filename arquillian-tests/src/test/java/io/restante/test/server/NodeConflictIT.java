package io.restante.test.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Rows;
import java.net.URI;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Nodes with the same name or with different encryption keys. The test writes the rows of the other
 * nodes.
 */
@Tag("slow")
class NodeConflictIT {

  @Test
  void conflictIsLoggedAndDegradesTheNodeUntilItEnds() {
    ServerLog log = ServerLog.fromNow();
    String name = TestServer.process().node();
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> Rows.count("SELECT COUNT(*) FROM node WHERE name = ?", name) == 1);
    Rows.change(
        "INSERT INTO node (name, instance, encryption_key, seen_at)"
            + " SELECT 'other', 'another', 1, seen_at + INTERVAL 1 HOUR"
            + " FROM node WHERE name = ?",
        name);
    Rows.change("UPDATE node SET instance = 'another' WHERE name = ?", name);
    try {
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .untilAsserted(
              () ->
                  assertThat(log.lines())
                      .anyMatch(line -> line.contains("Another running node is also named " + name))
                      .anyMatch(line -> line.contains("The node other encrypts with a key")));
      Awaitility.await().until(() -> status().equals("DEGRADED"));
    } finally {
      Rows.change("DELETE FROM node WHERE name = ?", "other");
    }
    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> status().equals("UP"));
  }

  private static String status() {
    Reply ready = RestClient.at(URI.create(TestServer.rootUri() + "health")).get("/ready");
    for (var check : ready.expect(200).json().path("checks")) {
      if (check.path("name").asText().equals("nodes")) {
        return check.path("status").asText();
      }
    }
    throw new AssertionError(ready);
  }
}

package io.restante.test.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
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
 * Nodes with the same name, different encryption keys or different builds. The test writes the rows
 * of the other nodes.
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

  /** An earlier build changes only the columns that it knows, so the others are out of date. */
  @Test
  void nodeWhoseRowAnEarlierBuildTookOverCountsAsEarlierUntilItIsSilent() {
    ServerLog log = ServerLog.fromNow();
    for (String[] node : new String[][] {{"taken-over", "1", "2"}, {"current", "3", "3"}}) {
      Rows.change(
          "INSERT INTO node (name, version_instance, instance, encryption_key, seen_at, version, schema_version)"
              + " SELECT ?, ?, ?, encryption_key, seen_at + INTERVAL 1 HOUR, version, schema_version"
              + " FROM node WHERE name = ?",
          node[0],
          node[1],
          node[2],
          TestServer.process().node());
    }
    try {
      awaitDetail("1 with an earlier build");
      assertThat(status()).isEqualTo("UP");
      assertThat(log.lines())
          .anyMatch(line -> line.contains("The node taken-over runs an earlier build"));

      Rows.change(
          "UPDATE node SET seen_at = UTC_TIMESTAMP(3) - INTERVAL 31 SECOND WHERE name = 'taken-over'");
      awaitDetail("");
    } finally {
      Rows.change("DELETE FROM node WHERE name IN ('taken-over', 'current')");
    }
  }

  private static void awaitDetail(String detail) {
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> nodes().path("detail").asText().equals(detail));
  }

  private static String status() {
    return nodes().path("status").asText();
  }

  private static JsonNode nodes() {
    Reply ready = RestClient.at(URI.create(TestServer.rootUri() + "health")).get("/ready");
    for (var check : ready.expect(200).json().path("checks")) {
      if (check.path("name").asText().equals("nodes")) {
        return check;
      }
    }
    throw new AssertionError(ready);
  }
}

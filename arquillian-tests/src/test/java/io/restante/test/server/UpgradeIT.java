package io.restante.test.server;

import static io.restante.test.harness.Program.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.client.database.Sql;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Rows;
import io.restante.test.start.Timers;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The completion of an upgrade, beside the row of a node of release 8. */
@Tag("slow")
class UpgradeIT {
  private static final String START =
      "INSERT INTO node (name, instance, version_instance, health_instance, schema_version, version,"
          + " status, encryption_key, seen_at) SELECT 'released', 'i1', 'i1', 'i1', 57, '0.8.0', 'UP',"
          + " MAX(encryption_key), UTC_TIMESTAMP(3) - INTERVAL 5 MINUTE FROM node";

  private final RestClient admin = RestClient.admin();

  @BeforeEach
  void admitRelease8() {
    assertThat(status().path("complete").asBoolean()).as("a new installation").isTrue();
    Rows.change("INSERT INTO admitted_build (last_migration, version) VALUES (57, '0.8.0')");
    Rows.change(START);
    awaitCheck();
  }

  @AfterEach
  void removeRelease8() throws SQLException {
    try (Connection database = TestServer.openDatabase()) {
      new Sql(database).execute("DELETE FROM admitted_build WHERE last_migration = 57");
    }
    Timers.trigger("report that this node runs");
  }

  @Test
  void upgradeCompletesAfterAnHourWithoutAHeartbeat() {
    assertThat(status().path("earlierVersion").asText()).isEqualTo("0.8.0");
    assertThat(status().path("earlierNodes")).map(JsonNode::asText).containsExactly("released");
    silentFor(Duration.ofMinutes(59));
    assertThat(completesAt()).isBefore(Instant.now().plusSeconds(61));

    // The clock of this node is five minutes late, and its heartbeat still counts.
    Rows.change("UPDATE node SET seen_at = seen_at + INTERVAL 10 SECOND WHERE name = 'released'");
    awaitCheck();
    assertThat(completesAt()).isAfter(Instant.now().plus(Duration.ofMinutes(58)));

    silentFor(Duration.ofMinutes(60));
    patiently().until(() -> status().path("complete").asBoolean());

    assertThatThrownBy(() -> Rows.change(START)).hasStackTraceContaining("too_old");
    assertThat(admin.get("/admin/audit?action=upgrade.complete").text()).contains("for an hour");
  }

  @Test
  void administratorCompletesItOnceTheNodeIsSilent() {
    assertThat(complete().join().expect(503).text("detail")).contains("released");

    silentFor(Duration.ofSeconds(30));
    complete().join().expect(204);

    assertThat(status().has("earlierVersion")).isFalse();
    assertThat(Rows.count("SELECT COUNT(*) FROM node WHERE name = 'released'")).isZero();
    complete().join().expect(204);
  }

  @Test
  void nodeThatStartsDuringTheCompletionIsSeen() throws SQLException {
    Rows.change("UPDATE node SET status = 'STOPPED' WHERE name = 'released'");
    CompletableFuture<Reply> completion;
    try (Connection node = TestServer.openDatabase()) {
      node.setAutoCommit(false);
      new Sql(node)
          .execute(
              "UPDATE node SET instance = 'i2', version_instance = 'i2', health_instance = 'i2',"
                  + " status = 'UNKNOWN' WHERE name = 'released'");
      completion = complete();
      patiently().until(() -> completion.isDone() || waitsForTheNodes());
      node.commit();
    }

    completion.join().expect(503);

    assertThat(status().path("complete").asBoolean(true)).isFalse();
  }

  private static boolean waitsForTheNodes() {
    return Rows.count(
            "SELECT COUNT(*) FROM information_schema.processlist"
                + " WHERE id <> CONNECTION_ID() AND info LIKE '%CRC32%FOR UPDATE%'")
        > 0;
  }

  private static void awaitCheck() {
    patiently()
        .until(
            () -> {
              Timers.trigger("report that this node runs");
              return Rows.count(
                      "SELECT COUNT(*) FROM admitted_build, node WHERE name = 'released'"
                          + " AND heartbeats = CRC32(CONCAT(instance, seen_at))")
                  == 1;
            });
  }

  private static void silentFor(Duration time) {
    Rows.change(
        "UPDATE admitted_build SET silent_since = checked_at - INTERVAL ? SECOND"
            + " WHERE last_migration = 57",
        time.toSeconds());
    Timers.trigger("report that this node runs");
  }

  private CompletableFuture<Reply> complete() {
    return admin.sendAsync("POST", "/admin/upgrade/complete", null);
  }

  private Instant completesAt() {
    return Instant.parse(status().path("completesAt").asText());
  }

  private JsonNode status() {
    return admin.get("/admin/nodes").expect(200).json().required("upgrade");
  }
}

package io.restante.test.harness;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;

/** The dispatch state of an installation. A test that changes it must resume, also if it fails. */
public final class Dispatch {
  private Dispatch() {}

  /** Returns the state that the database has. */
  public static String state(RestClient admin) {
    return admin.get("/admin/dispatch").expect(200).text("state");
  }

  public static void pause(RestClient admin) {
    admin.post("/admin/dispatch/pause", null).expect(204);
  }

  public static void resume(RestClient admin) {
    admin.post("/admin/dispatch/resume", null).expect(204);
  }

  /** Ends a pause or the state RESTORED. */
  public static void forceRunning(RestClient admin) {
    if (admin.post("/admin/dispatch/resume", null).status() != 204) {
      admin.post("/admin/restored", Map.of("resume", true)).expect(200);
    }
  }

  /** Waits until the readiness of a node shows the state. */
  public static void awaitOnNode(URI root, String state) {
    String expected = state.equals("RUNNING") ? "UP " : "DEGRADED " + state;
    await().atMost(Duration.ofMinutes(1)).until(() -> check(root), expected::equals);
  }

  /** Resumes shared nodes that a failed test has left paused or restored. */
  static void reset(OwnServer own) throws SQLException {
    try (Connection connection = own.openDatabase();
        Statement statement = connection.createStatement();
        ResultSet stopped =
            statement.executeQuery("SELECT 1 FROM installation WHERE dispatch <> 'RUNNING'")) {
      if (stopped.next()) {
        forceRunning(own.admin(0));
        for (int node = 0; node < own.size(); node++) {
          awaitOnNode(own.rootUri(node), "RUNNING");
        }
      }
    }
  }

  private static String check(URI root) {
    for (JsonNode check :
        RestClient.at(root.resolve("health")).get("/ready").json().path("checks")) {
      if (check.path("name").asText().equals("dispatch")) {
        return check.path("status").asText() + " " + check.path("detail").asText();
      }
    }
    return "no check";
  }
}

package io.restante.test.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Dispatch;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.TestServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The setting for the restore scripts of 4842a87, which send only {@code POST /admin/restored}. */
@Tag("slow")
class ResumeAfterRestoreIT {
  private static final String SETTING = "restante.resume-after-restore";

  private final RestClient admin = TestDomain.newDomain().admin();
  private final LiveSettings settings = TestServer.settings();

  @AfterEach
  void leaveTheServerRunning() {
    settings.close();
    Dispatch.forceRunning(admin);
    Dispatch.awaitOnNode(TestServer.rootUri(), "RUNNING");
  }

  @Test
  void onlyTheSettingResumesARestoredInstallation() throws SQLException {
    loseCommits();
    assertThat(stateAfter(Map.of("skip", 1))).isEqualTo("PAUSED");

    settings.set(SETTING, "true");
    loseCommits();
    assertThat(stateAfter(Map.of("skip", 1))).isEqualTo("RUNNING");
  }

  @Test
  void theSettingYieldsToTheRequestAndToAPause() throws SQLException {
    settings.set(SETTING, "true");
    loseCommits();

    assertThat(stateAfter(Map.of("skip", 1, "resume", false))).isEqualTo("PAUSED");
    assertThat(stateAfter(Map.of("skip", 1))).isEqualTo("PAUSED");
  }

  private void loseCommits() throws SQLException {
    try (Connection connection = TestServer.openDatabase();
        Statement statement = connection.createStatement()) {
      statement.executeUpdate("UPDATE installation SET beat = 0");
    }
    Dispatch.awaitOnNode(TestServer.rootUri(), "RESTORED");
  }

  private String stateAfter(Map<String, Object> request) {
    admin.post("/admin/restored", request).expect(200);
    String state = Dispatch.state(admin);
    Dispatch.awaitOnNode(TestServer.rootUri(), state);
    return state;
  }
}

package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.restante.server.EmbeddedMariaDb;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The command preflight for a MariaDB that starts with its default for the redo log. One that
 * starts with buffering cannot switch it off. Runs without WildFly.
 */
@OnOwnServer
class PreflightRedoLogIT {
  private static final String DEFAULT = "--loose-innodb-log-file-buffering=OFF";
  private static final String REMEDY = "SET GLOBAL innodb_log_file_buffering = ON";

  @TempDir Path directory;

  @Test
  void logThatBypassesThePageCacheGetsAWarningWhoseStatementHelps()
      throws IOException, SQLException {
    try (OwnServer own = OwnServer.builder().databaseOption(DEFAULT).build()) {
      EmbeddedMariaDb database = own.database().start();
      assumeTrue(
          Files.readString(database.log()).contains("File system buffers for log disabled"),
          "MariaDB cannot bypass the page cache on this file system");
      Ctl ctl = new Ctl(database.serverEnvironment(), directory, new byte[0]);
      assertThat(ctl.run("preflight --no-ports").out()).containsPattern("WARNING.*" + REMEDY);

      own.administerDatabase(REMEDY);

      assertThat(ctl.run("preflight --no-ports").out()).containsPattern("OK +crash recovery");
    }
  }
}

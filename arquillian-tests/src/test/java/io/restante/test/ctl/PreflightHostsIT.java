package io.restante.test.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.server.EmbeddedMariaDb;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.OwnServer;
import java.nio.file.Path;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command preflight for a URL with several hosts. Runs without WildFly. */
@OnOwnServer
class PreflightHostsIT {
  @TempDir Path directory;

  @Test
  void secondServerThatTakesWritesFailsUnlessItIsAReplica() throws SQLException {
    try (OwnServer own = OwnServer.builder().build()) {
      EmbeddedMariaDb first = own.database().start();
      EmbeddedMariaDb second = own.startSecondDatabase();
      assertThat(preflight(first, first)).contains("takes writes").doesNotContain("hosts take");
      assertThat(preflight(first, second)).containsPattern("FAILED.*2 hosts take writes");

      own.administerDatabase(
          second, "CHANGE MASTER TO MASTER_HOST = '127.0.0.1', MASTER_PORT = " + first.port());
      own.administerDatabase(second, "START SLAVE SQL_THREAD");

      assertThat(preflight(first, second)).contains("is a replica").doesNotContain("hosts take");
    }
  }

  private String preflight(EmbeddedMariaDb first, EmbeddedMariaDb second) {
    String url =
        "jdbc:mariadb:sequential://127.0.0.1:%d,127.0.0.1:%d/restante"
            .formatted(first.port(), second.port());
    return new Ctl(first.serverEnvironment(), directory, new byte[0])
        .with("RESTANTE_DB_URL", url)
        .run("preflight --no-ports")
        .out();
  }
}

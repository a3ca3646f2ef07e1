package io.restante.test.schema;

import io.restante.platform.database.migration.MigrationRunner;
import io.restante.platform.keys.KeyRing;
import io.restante.server.EmbeddedMariaDb;
import io.restante.test.harness.Program;
import java.nio.file.Path;
import java.sql.SQLException;
import org.mariadb.jdbc.MariaDbDataSource;

/** A process that migrates the database like a starting node, and that a test can kill. */
final class MigratingProcess {

  private MigratingProcess() {}

  public static void main(String[] arguments) throws SQLException {
    new MigrationRunner(
            dataSource(System.getenv("DB_URL"), "restante", System.getenv("DB_PASSWORD")))
        .apply(KeyRing.at(Path.of(System.getenv("KEY_FILE"))));
  }

  static Program start(EmbeddedMariaDb database, Path keyFile) {
    return Program.java(MigratingProcess.class)
        .variable("DB_URL", database.jdbcUrl())
        .variable("DB_PASSWORD", database.password())
        .variable("KEY_FILE", keyFile.toString())
        .start();
  }

  static MariaDbDataSource dataSource(String url, String user, String password)
      throws SQLException {
    MariaDbDataSource dataSource = new MariaDbDataSource(url);
    dataSource.setUser(user);
    dataSource.setPassword(password);
    return dataSource;
  }
}

package io.restante.test.schema;

import io.restante.platform.database.migration.MigrationRunner;
import io.restante.platform.keys.KeyRing;
import io.restante.server.EmbeddedMariaDb;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import org.mariadb.jdbc.MariaDbDataSource;

/** A process that migrates the database like a starting node, and that a test can kill. */
final class MigratingProcess {

  private MigratingProcess() {}

  public static void main(String[] arguments) throws SQLException {
    new MigrationRunner(
            dataSource(System.getenv("DB_URL"), "restante", System.getenv("DB_PASSWORD")))
        .apply(KeyRing.at(Path.of(System.getenv("KEY_FILE"))));
  }

  static Process start(EmbeddedMariaDb database, Path keyFile, File output) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin/java").toString(),
            "-cp",
            System.getProperty("java.class.path"),
            MigratingProcess.class.getName());
    builder
        .environment()
        .putAll(
            Map.of(
                "DB_URL",
                database.jdbcUrl(),
                "DB_PASSWORD",
                database.password(),
                "KEY_FILE",
                keyFile.toString()));
    return builder.redirectErrorStream(true).redirectOutput(output).start();
  }

  static MariaDbDataSource dataSource(String url, String user, String password)
      throws SQLException {
    MariaDbDataSource dataSource = new MariaDbDataSource(url);
    dataSource.setUser(user);
    dataSource.setPassword(password);
    return dataSource;
  }
}

package io.restante.test.failover;

import static io.restante.test.harness.Program.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.client.database.Sql;
import io.restante.platform.database.migration.MigrationRunner;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.schema.Dba;
import io.restante.test.schema.Schema;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The SQL of {@code restantectl schema} on a cluster of two servers. */
@OnOwnServer
@Tag("system")
class PrintedSchemaOnGaleraIT {
  private static final String WAITING =
      "SELECT COUNT(*) FROM information_schema.processlist"
          + " WHERE user = 'dba' AND state = 'Waiting for table metadata lock'";

  @Test
  void schemaReachesAllServersAndAbortsNoTransaction(
      @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
    String password = UUID.randomUUID().toString();
    try (GaleraCluster galera = new GaleraCluster(new Page(), directory)) {
      GaleraServer writer = galera.servers().get(0);
      GaleraServer other = galera.servers().get(1);
      galera.startSingleServer(password);
      writer.startCluster();
      other.join();
      writer.awaitSynced();
      writer.execute("CREATE DATABASE migrated CHARACTER SET utf8mb4");
      String newest = new MigrationRunner(writer.dataSource("migrated")).apply(null);
      writer.execute(
          "GRANT %s ON restante.* TO dba@127.0.0.1 IDENTIFIED BY '%s'"
              .formatted(Dba.RIGHTS, password));
      Dba dba = new Dba(writer.port(), "dba", password, directory);

      // The first ALTER TABLE needs the pause. The database then has the schema of release 2.
      assertThat(dba.failsWith("schema")).contains("Migration 016 has failed");
      writer.execute("GRANT LOCK TABLES ON restante.* TO dba@127.0.0.1");
      try (Connection node = writer.dataSource("restante").getConnection()) {
        node.setAutoCommit(false);
        new Sql(node).execute("INSERT INTO domain (name, created_at) VALUES ('open', NOW())");
        new Sql(node).execute("DELETE FROM node");
        var upgrade = CompletableFuture.supplyAsync(() -> dba.applies("schema --from 15"));
        patiently().until(() -> upgrade.isDone() || writer.value(WAITING).equals("1"));
        node.commit();
        assertThat(upgrade).succeedsWithin(Duration.ofMinutes(3));
      }

      assertThat(writer.counter("wsrep_local_bf_aborts")).isZero();
      assertThat(other.value("SELECT COUNT(*) FROM restante.domain")).isEqualTo("2");
      assertThat(other.value("SELECT cache_size FROM restante.topic_transaction")).isEqualTo("0");
      assertThat(schema(other, "restante")).isEqualTo(schema(writer, "migrated"));
      assertThat(new MigrationRunner(other.dataSource("restante")).check()).isEqualTo(newest);
    }
  }

  private static String schema(GaleraServer server, String database) throws SQLException {
    try (Connection connection = server.dataSource(database).getConnection()) {
      return new Schema(connection).text();
    }
  }
}

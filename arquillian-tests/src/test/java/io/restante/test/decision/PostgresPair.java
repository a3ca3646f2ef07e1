package io.restante.test.decision;

import io.restante.server.Directories;
import io.restante.server.postgres.SystemPostgres;
import io.restante.test.failover.Relay;
import io.restante.test.harness.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;

/** PostgreSQL with a synchronous standby. Nodes reach the current primary through a relay. */
final class PostgresPair implements AutoCloseable {
  private static final String OPTIONS = "-F -c max_prepared_transactions=20";

  private final Relay relay = new Relay();
  private SystemPostgres primary =
      new SystemPostgres(OPTIONS + " -c synchronous_standby_names=walreceiver");
  private SystemPostgres standby =
      new SystemPostgres(
          OPTIONS + " -c primary_conninfo=postgresql://shop@127.0.0.1:" + primary.port());
  private boolean isStandbyStopped;

  PostgresPair() throws IOException {
    String original = column(primary, "SHOW data_directory").get(0);
    Path copy = Path.of(column(standby, "SHOW data_directory").get(0));
    primary.kill();
    standby.kill();
    Directories.delete(copy);
    Program.of("cp", "-a", original, copy.toString()).run();
    Files.setOwner(Files.createFile(copy.resolve("standby.signal")), Files.getOwner(copy));
    primary.start();
    column("CHECKPOINT");
    standby.start();
    relay.redirect(primary.port());
    column(OnH2.ENTRY);
  }

  void addTo(Host host, String datasource) {
    host.datasource(
        datasource, "jdbc:postgresql://" + relay.address() + "/postgres", "shop", "unused");
  }

  void stopStandby() {
    standby.kill();
    isStandbyStopped = true;
  }

  /** Makes the commits visible that have waited for the standby. */
  void restartPrimary() {
    primary.kill();
    primary.start();
  }

  /** Deletes the primary, and promotes the stopped standby. */
  void failOver() {
    primary.close();
    primary = standby;
    standby = null;
    primary.start();
    column("SELECT pg_promote()");
    relay.redirect(primary.port());
  }

  /** Returns the first column of a result of the primary. */
  List<String> column(String sql) {
    return column(primary, sql);
  }

  private static List<String> column(SystemPostgres server, String sql) {
    return ShopDatabase.column(
        () -> DriverManager.getConnection(server.jdbcUrl() + "&socketTimeout=60"), sql);
  }

  @Override
  public void close() throws IOException {
    relay.close();
    primary.close();
    if (standby != null) {
      if (isStandbyStopped) {
        standby.start();
      }
      standby.close();
    }
  }
}

package io.restante.test.decision;

import io.restante.server.EmbeddedMariaDb;
import io.restante.server.postgres.SystemPostgres;
import io.restante.test.failover.Relay;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * A database server of an application, with the table {@code entry}. Nodes reach it through a
 * relay.
 */
public final class ShopDatabase implements AutoCloseable {
  private final Relay relay = new Relay();
  private final SystemPostgres postgres;
  private final EmbeddedMariaDb mariadb;

  /** Takes one of two running servers. The other is null. */
  ShopDatabase(SystemPostgres postgres, EmbeddedMariaDb mariadb) throws IOException {
    this.postgres = postgres;
    this.mariadb = mariadb;
    relay.redirect(postgres == null ? mariadb.port() : postgres.port());
    execute("CREATE TABLE entry (id SERIAL PRIMARY KEY, text VARCHAR(200))");
  }

  /**
   * @param allowsXaPrepare if false, each commit in two phases fails
   */
  public static ShopDatabase postgres(boolean allowsXaPrepare) throws IOException {
    return new ShopDatabase(
        new SystemPostgres(
            "-F -c max_connections=300 -c max_prepared_transactions="
                + (allowsXaPrepare ? 100 : 0)),
        null);
  }

  public static ShopDatabase mariadb(Path directory) throws IOException {
    return new ShopDatabase(
        null,
        EmbeddedMariaDb.in(directory)
            .bufferPool("32M")
            .option("--debug-no-sync")
            .option("--transaction-isolation=REPEATABLE-READ")
            .start());
  }

  Host.Login login() {
    return postgres == null
        ? new Host.Login(
            "jdbc:mariadb://" + relay.address() + "/restante", mariadb.user(), mariadb.password())
        : new Host.Login("jdbc:postgresql://" + relay.address() + "/postgres", "shop", "unused");
  }

  public void addTo(Host host, String datasource) {
    host.datasource(datasource, login().url(), login().user(), login().password());
  }

  Relay relay() {
    return relay;
  }

  /** Makes the server refuse new connections, and closes the open ones. */
  void setReachable(boolean isReachable) {
    relay.setRefusing(!isReachable);
  }

  long pid() {
    return postgres == null ? mariadb.pid() : postgres.pid();
  }

  void killDuring(Runnable outage) {
    Runnable kill = postgres == null ? mariadb::kill : postgres::kill;
    Runnable start = postgres == null ? mariadb::start : postgres::start;
    kill.run();
    try {
      outage.run();
    } finally {
      start.run();
    }
  }

  public void execute(String sql) {
    column(sql);
  }

  /** Returns the texts of the rows that begin with a prefix, in their order. */
  public List<String> rows(String prefix) {
    return column("SELECT text FROM entry WHERE text LIKE '" + prefix + "%' ORDER BY id");
  }

  List<String> column(String sql) {
    return column(this::connect, sql);
  }

  Connection connect() throws SQLException {
    return postgres == null ? mariadb.connect() : DriverManager.getConnection(postgres.jdbcUrl());
  }

  /** Returns the first column of a result, or nothing if the statement has none. */
  public static List<String> column(Callable<Connection> database, String sql) {
    try (Connection connection = database.call();
        Statement statement = connection.createStatement()) {
      List<String> texts = new ArrayList<>();
      for (ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
          rows != null && rows.next(); ) {
        texts.add(rows.getString(1));
      }
      return texts;
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public void close() throws IOException {
    relay.close();
    if (postgres == null) {
      mariadb.delete();
    } else {
      postgres.close();
    }
  }
}

package io.restante.test.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.driver.PrimaryDriver;
import io.restante.platform.database.FlushCheck;
import io.restante.test.harness.OnOwnServer;
import io.restante.test.harness.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster of two servers with Galera's defaults. Runs without WildFly. */
@OnOwnServer
@Tag("system")
class TwoGaleraServersIT {
  private static final String PASSWORD = UUID.randomUUID().toString();

  /** The second server needs much longer to apply these rows than a client needs for a query. */
  private static final int ROWS = 100_000;

  private static GaleraCluster galera;
  private static GaleraServer first;
  private static GaleraServer second;
  private static int committedRows;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException, SQLException {
    galera = new GaleraCluster(new Page(), directory);
    galera.startSingleServer(PASSWORD);
    galera.addShop();
    first = galera.servers().get(0);
    second = galera.servers().get(1);
    first.startCluster();
    second.join();
    first.awaitSynced();
  }

  @AfterAll
  static void stop() {
    galera.close();
  }

  @Test
  void openSessionSeesAllCommitsOfTheOtherServer() throws SQLException {
    assertThat(second.value("SELECT @@global.wsrep_sync_wait")).isEqualTo("0");
    try (Connection connection = connectToTheSecondServer()) {
      int committed = commitOnTheFirstServer();

      assertThat(bookings(connection)).isEqualTo(committed);
    }
  }

  @Test
  void sessionThatIsResetBeforeItsFirstReadSeesAllCommitsOfTheFormerWriter() throws SQLException {
    int committed = commitOnTheFirstServer();

    try (Connection connection = connectToTheSecondServer()) {
      JdbcCalls.execute(connection, "SET wsrep_sync_wait = 0");
      connection.endRequest();
      connection.beginRequest();

      assertThat(bookings(connection)).isEqualTo(committed);
    }
  }

  @Test
  void onlyTheLastServerMustFlushItsCommits() throws SQLException, IOException {
    first.execute("SET GLOBAL innodb_flush_log_at_trx_commit = 0");
    try (Connection connection = first.connect()) {
      assertThat(FlushCheck.remedy(connection)).isEmpty();

      second.leave();
      Program.patiently().until(() -> first.counter("wsrep_cluster_size") == 1);

      assertThat(FlushCheck.remedy(connection))
          .contains("SET GLOBAL innodb_flush_log_at_trx_commit = 1");
    } finally {
      second.join();
    }
  }

  @Test
  void proxyThatBalancesIsRefusedUntilItHasOneWriter() throws SQLException, IOException {
    PrimaryDriver driver = new PrimaryDriver();
    try (Relay proxy = new Relay()) {
      proxy.redirect(first.port(), second.port());
      for (int attempt = 0; attempt < 2; attempt++) {
        assertThatThrownBy(() -> JdbcCalls.connect(driver, proxy.port(), PASSWORD, "").close())
            .hasMessageContaining("several servers of a Galera cluster");
      }

      for (GaleraServer writer : List.of(first, second)) {
        proxy.redirect(writer.port());
        try (Connection connection = JdbcCalls.connect(driver, proxy.port(), PASSWORD, "")) {
          assertThat(JdbcCalls.query(connection, "SELECT @@port")).contains("" + writer.port());
        }
      }
    }
  }

  private static Connection connectToTheSecondServer() throws SQLException {
    return JdbcCalls.connect(new PrimaryDriver(), second.port(), PASSWORD, "");
  }

  /** Returns the number of all committed rows. */
  private static int commitOnTheFirstServer() throws SQLException {
    first.execute("INSERT INTO shop.booking (order_id) SELECT seq FROM shop.seq_1_to_" + ROWS);
    committedRows += ROWS;
    return committedRows;
  }

  private static int bookings(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SELECT COUNT(*) FROM shop.booking")) {
      row.next();
      return row.getInt(1);
    }
  }
}

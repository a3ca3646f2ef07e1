package io.restante.test.decision;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.driver.PrimaryDriver;
import io.restante.server.EmbeddedMariaDb;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends the statements of Narayana's recovery through the driver, beside a commit in flight. */
class XaRecoveryLocksIT {
  private final String node = TestDomain.unique("node");
  private Connection recovery;
  private Connection inFlight;

  @BeforeEach
  void connect() throws SQLException {
    EmbeddedMariaDb database = TestServer.database();
    Properties options = new Properties();
    options.setProperty("user", database.user());
    options.setProperty("password", database.password());
    options.setProperty("useServerPrepStmts", "true");
    options.setProperty("initSql", "SET innodb_lock_wait_timeout=0");
    recovery = new PrimaryDriver().connect(database.jdbcUrl(), options);
    recovery.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    inFlight = TestServer.openDatabase();
    inFlight.setAutoCommit(false);
  }

  @AfterEach
  void deleteRows() throws SQLException {
    inFlight.rollback();
    inFlight.close();
    try (Statement statement = recovery.createStatement()) {
      statement.execute("DELETE FROM xa_commit WHERE transactionManagerID = '" + node + "'");
    } finally {
      recovery.close();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 1000})
  void commitOfAnotherNodeStopsNeitherTheQueryNorTheDeletion(int rows) throws SQLException {
    insert(recovery, node, 1, rows);
    insert(inFlight, node + "-other", rows + 1, rows + 20);

    assertThat(scan()).isEqualTo(rows);
    assertThat(delete(rows)).isEqualTo(rows);
    assertThat(scan()).isZero();
  }

  @Test
  void queryWaitsForACommitOfItsOwnNode() throws SQLException {
    insert(inFlight, node, 1, 1);

    assertThatThrownBy(this::scan).hasMessageContaining("Lock wait timeout");
  }

  private void insert(Connection connection, String ofNode, int first, int last)
      throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(
          ("INSERT INTO xa_commit (xid, transactionManagerID, actionuid)"
                  + " SELECT CONCAT('%s', UNHEX('00FF27'), seq), '%s', 'uid' FROM seq_%d_to_%d")
              .formatted(node, ofNode, first, last));
    }
  }

  private int scan() throws SQLException {
    String query = "SELECT xid,actionuid from xa_commit where transactionManagerID in ( '%s')";
    try (Statement statement = recovery.createStatement();
        ResultSet row = statement.executeQuery(query.formatted(node))) {
      int rows = 0;
      while (row.next()) {
        rows++;
      }
      return rows;
    }
  }

  private int delete(int rows) throws SQLException {
    String parameters = String.join(",", Collections.nCopies(rows, "?"));
    try (PreparedStatement statement =
        recovery.prepareStatement("DELETE from xa_commit where xid in (" + parameters + ")")) {
      for (int i = 1; i <= rows; i++) {
        statement.setBytes(i, (node + "\0\377'" + i).getBytes(StandardCharsets.ISO_8859_1));
      }
      return statement.executeUpdate();
    }
  }
}

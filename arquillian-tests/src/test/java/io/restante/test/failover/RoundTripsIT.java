package io.restante.test.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.driver.PrimaryDriver;
import io.restante.test.harness.TestServer;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Properties;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.mariadb.jdbc.Configuration;

/** The driver saves round trips, and its users see the same results as without that. */
class RoundTripsIT {
  private static final String INSERT = "INSERT INTO round_trip VALUES (?)";
  private static final int DUPLICATE = 1062;

  private Connection connection;
  private PreparedStatement insert;

  @BeforeEach
  void connect() throws SQLException {
    Properties options = new Properties();
    options.setProperty("useServerPrepStmts", "true");
    try (Connection plain = TestServer.openDatabase()) {
      Configuration server = plain.unwrap(org.mariadb.jdbc.Connection.class).getContext().getConf();
      options.setProperty("user", server.user());
      options.setProperty("password", server.password());
      connection =
          new PrimaryDriver()
              .connect(
                  "jdbc:mariadb://127.0.0.1:%d/%s"
                      .formatted(server.addresses().get(0).port, server.database()),
                  options);
    }
    execute("CREATE TEMPORARY TABLE round_trip (id INT PRIMARY KEY) ENGINE = InnoDB");
    insert = connection.prepareStatement(INSERT);
    connection.setAutoCommit(false);
    insert(1);
  }

  @AfterEach
  void close() throws SQLException {
    connection.close();
  }

  @Test
  void autoCommitBetweenTwoTransactionsIsNotSent() throws SQLException {
    long before = number("SHOW SESSION STATUS LIKE 'Com_set_option'", 2);
    connection.commit();
    connection.setAutoCommit(true);
    assertThat(connection.getAutoCommit()).isTrue();
    connection.setAutoCommit(false);
    insert(2);
    connection.rollback();

    assertThat(number("SHOW SESSION STATUS LIKE 'Com_set_option'", 2)).isEqualTo(before);
    assertThat(rows()).isEqualTo(1);
  }

  @Test
  void onlyABatchWithTheCommentIsOneMessage() throws SQLException {
    insert(2);
    for (String comment : List.of("", " /* bulk */")) {
      try (PreparedStatement update =
          connection.prepareStatement(
              "UPDATE round_trip SET id = id WHERE id = ?" + comment,
              Statement.NO_GENERATED_KEYS)) {
        for (int id : List.of(1, 2, 3)) {
          update.setInt(1, id);
          update.addBatch();
        }

        // For one message, the server returns no count of each row.
        assertThat(update.executeBatch())
            .containsOnly(
                comment.isEmpty() ? new int[] {1, 0} : new int[] {Statement.SUCCESS_NO_INFO});
      }
    }
  }

  /** The pool prepares the statements of Hibernate in this way, which asks for generated keys. */
  @Test
  void insertWithTheCommentIsOneMessageAlsoAfterItsTableHasChanged() throws SQLException {
    String executions = "SHOW SESSION STATUS LIKE 'Com_stmt_execute'";
    try (PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO round_trip (id) VALUES (?) /* bulk */",
            ResultSet.TYPE_FORWARD_ONLY,
            ResultSet.CONCUR_READ_ONLY)) {
      insertAll(insert, 100, 100);
      execute("ALTER TABLE round_trip FORCE");
      insertAll(insert, 200, 100);
      long before = number(executions, 2);

      insertAll(insert, 300, 100);

      assertThat(number(executions, 2) - before).isOne();
    }
    assertThat(number("SELECT COUNT(*) FROM round_trip WHERE id >= 100", 1)).isEqualTo(300);
  }

  @Test
  void statementAfterAutoCommitWasSwitchedOnIsCommitted() throws SQLException {
    connection.commit();
    connection.setAutoCommit(true);
    insert(2);

    assertThat(number("SELECT @@in_transaction", 1)).isZero();
    execute("ROLLBACK");
    assertThat(rows()).isEqualTo(2);
  }

  @Test
  void autoCommitInATransactionCommitsAtOnce() throws SQLException {
    insert(2);
    connection.setAutoCommit(true);
    execute("ROLLBACK");

    assertThat(rows()).isEqualTo(2);
  }

  /** The pool keeps statements open longer than the cache of Connector/J, which has 250. */
  @ParameterizedTest
  @CsvSource({"1, ''", "2, ''", "1, /* bulk */", "2, /* bulk */"})
  void statementWhoseFirstBatchFailedOutlivesTheCache(int rows, String comment)
      throws SQLException {
    try (PreparedStatement kept =
        connection.prepareStatement("INSERT INTO round_trip (id) VALUES (?) " + comment)) {
      requireDuplicate(() -> insertAll(kept, 1, rows));
      for (int other = 0; other < 300; other++) {
        try (PreparedStatement query = connection.prepareStatement("SELECT " + other)) {
          query.execute();
        }
      }
      insertAll(kept, 10, rows);
    }

    assertThat(number("SELECT COUNT(*) FROM round_trip WHERE id >= 10", 1)).isEqualTo(rows);
  }

  private static void insertAll(PreparedStatement insert, int first, int rows) throws SQLException {
    for (int id = first; id < first + rows; id++) {
      insert.setInt(1, id);
      insert.addBatch();
    }
    insert.executeBatch();
  }

  private static void requireDuplicate(ThrowingCallable call) {
    assertThatThrownBy(call)
        .isInstanceOfSatisfying(
            SQLException.class, failure -> assertThat(failure.getErrorCode()).isEqualTo(DUPLICATE));
  }

  private void insert(int id) throws SQLException {
    insert.setInt(1, id);
    insert.addBatch();
    insert.executeBatch();
  }

  private void execute(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private long rows() throws SQLException {
    return number("SELECT COUNT(*) FROM round_trip", 1);
  }

  private long number(String query, int column) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getLong(column);
    }
  }
}

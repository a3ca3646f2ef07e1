package io.restante.test.failover;

import static io.restante.test.failover.JdbcCalls.batch;
import static io.restante.test.failover.JdbcCalls.execute;
import static io.restante.test.failover.JdbcCalls.query;
import static io.restante.test.failover.JdbcCalls.results;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.driver.PrimaryDriver;
import java.sql.BatchUpdateException;
import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/**
 * A seeded sequence of JDBC calls, with all that an application sees of them. It leaves out the
 * differences that the manual lists under "Your own SQL on RestanteDS".
 */
final class JdbcSequence {
  private static final int CALLS = 2_000;

  private static final String SCHEMA =
      """
      CREATE OR REPLACE TABLE item (id INT AUTO_INCREMENT PRIMARY KEY, code INT UNIQUE, n INT DEFAULT 0)
      CREATE OR REPLACE TABLE staging (n INT)
      CREATE OR REPLACE PROCEDURE updates(c INT) UPDATE item SET n = n + 1 WHERE code < c
      CREATE OR REPLACE PROCEDURE warns(c INT) INSERT IGNORE INTO item (code) VALUES (c), (c)
      CREATE OR REPLACE PROCEDURE pages(c INT) SELECT SQL_CALC_FOUND_ROWS code FROM item WHERE code < c ORDER BY code LIMIT 3
      CREATE OR REPLACE PROCEDURE echoes(c INT) SELECT c
      CREATE OR REPLACE PROCEDURE counts(OUT c INT) SELECT COUNT(*) INTO c FROM item
      CREATE OR REPLACE PROCEDURE truncates() TRUNCATE TABLE staging
      CREATE OR REPLACE PROCEDURE commits(c INT) BEGIN COMMIT; IF c % 2 THEN SIGNAL SQLSTATE '45000'; END IF; END
      CREATE OR REPLACE PROCEDURE undoes(c INT) BEGIN ROLLBACK; IF c % 2 THEN SIGNAL SQLSTATE '45000'; END IF; END
      """;

  private static final String INSERT = "INSERT INTO item (code) VALUES (?)";
  private static final String UPDATE = "UPDATE item SET n = n + 1 WHERE code > ?";

  private static final List<String> WRITES =
      List.of(
          INSERT,
          UPDATE,
          "DELETE FROM item WHERE code = ?",
          "INSERT IGNORE INTO item (code) VALUES (?)");

  private static final List<String> OTHERS =
      List.of(
          "SELECT SQL_CALC_FOUND_ROWS * FROM item WHERE code > ? ORDER BY id LIMIT 5",
          "SELECT ? / 0",
          "SELECT * FROM missing WHERE id = ?",
          "SET @kept = ?",
          "SET div_precision_increment = ?",
          "CALL updates(?)",
          "CALL warns(?)",
          "CALL pages(?)",
          "CALL truncates()",
          "CALL commits(?)",
          "CALL undoes(?)",
          "BEGIN NOT ATOMIC CALL updates(9); END",
          "EXECUTE IMMEDIATE 'CALL warns(3)'",
          "DO ?; COMMIT",
          "/*!40000 TRUNCATE TABLE staging */",
          "CREATE TABLE item (n INT)",
          "SAVEPOINT mark",
          "ROLLBACK TO SAVEPOINT mark",
          "START TRANSACTION",
          "COMMIT",
          "ROLLBACK");

  private static final List<String> DIAGNOSTICS =
      List.of(
          "SELECT ROW_COUNT()",
          "SELECT LAST_INSERT_ID(), @kept, 1 / 3, @@autocommit, @@in_transaction, @@tx_isolation, DATABASE()",
          "CALL echoes(ROW_COUNT())");

  private final Connection connection;
  private final Random random;
  private boolean hasWorked;
  private final List<String> seen = new ArrayList<>();

  private interface Call {
    Object run() throws SQLException;
  }

  private JdbcSequence(Connection connection, long seed) {
    this.connection = connection;
    this.random = new Random(seed);
  }

  /**
   * Creates the tables, runs the sequence, and closes the connection. Returns a line for each call.
   */
  private static List<String> run(Connection connection, long seed) throws SQLException {
    try (connection) {
      execute(connection, SCHEMA.lines().toArray(String[]::new));
      JdbcSequence sequence = new JdbcSequence(connection, seed);
      while (sequence.seen.size() < CALLS) {
        sequence.step();
      }
      connection.rollback();
      sequence.seen.add(query(connection, "SELECT * FROM item ORDER BY id"));
      return sequence.seen;
    }
  }

  /** Compares the two drivers. {@code -Drestante.test.seed} chooses another sequence. */
  static void assertEqualOnBothDrivers(int port, String password, String options)
      throws SQLException {
    long seed = Long.getLong("restante.test.seed", options.hashCode());
    List<String> plain =
        run(JdbcCalls.connect(new org.mariadb.jdbc.Driver(), port, password, options), seed);
    List<String> ours = run(JdbcCalls.connect(new PrimaryDriver(), port, password, options), seed);

    assertThat(plain).filteredOn(line -> line.contains("-> error")).hasSizeBetween(20, CALLS / 4);
    for (int i = 0; i < plain.size(); i++) {
      assertThat(ours.get(i))
          .as("seed %d, after%n%s%n", seed, String.join("\n", ours.subList(Math.max(0, i - 8), i)))
          .isEqualTo(plain.get(i));
    }
  }

  private void step() throws SQLException {
    switch (random.nextInt(12)) {
      case 0, 1 -> endTransaction();
      case 2 -> preparedBatch();
      case 3 -> note("a batch of texts", this::textBatch);
      case 4 -> note("an OUT parameter", this::outParameter);
      case 5, 6, 7 -> statement(oneOf(WRITES));
      default -> statementWithDiagnostics(oneOf(OTHERS));
    }
    if (random.nextBoolean()) {
      statement(oneOf(DIAGNOSTICS));
    }
  }

  private void statementWithDiagnostics(String sql) {
    statement(sql);
    if (sql.contains("SQL_CALC_FOUND_ROWS") || sql.contains("pages")) {
      statement("SELECT ROW_COUNT(), FOUND_ROWS()");
    } else if (sql.contains("warns")) {
      statement("SHOW WARNINGS");
    }
  }

  private void endTransaction() throws SQLException {
    boolean commits = random.nextInt(3) > 0;
    if (commits) {
      connection.commit();
    } else {
      connection.rollback();
    }
    hasWorked = false;
    connection.setAutoCommit(true);
    connection.setAutoCommit(random.nextInt(5) == 0);
    seen.add((commits ? "commit" : "rollback") + ", auto-commit " + connection.getAutoCommit());
  }

  private void statement(String wanted) {
    // The start of a transaction can overwrite ROW_COUNT(), and a routine does not delay it.
    String sql = hasWorked ? wanted : wanted.replace("echoes(ROW_COUNT())", "echoes(?)");
    hasWorked |= WRITES.contains(sql) || sql.startsWith("CALL");
    int value = value();
    boolean isPrepared = random.nextBoolean();
    int variant = random.nextInt(8);
    note(
        "%s with %d, prepared %s, variant %d".formatted(sql, value, isPrepared, variant),
        () -> {
          try (Statement statement =
              isPrepared
                  ? connection.prepareStatement(sql, Statement.RETURN_GENERATED_KEYS)
                  : connection.createStatement()) {
            statement.setFetchSize(variant < 2 ? 1 : 0);
            statement.setQueryTimeout(variant == 2 ? 60 : 0);
            statement.setMaxRows(variant == 3 ? 2 : 0);
            boolean hasRows = start(statement, sql, value);
            String keys =
                sql.startsWith("INSERT") ? JdbcCalls.values(statement.getGeneratedKeys()) : "";
            return keys + results(statement, hasRows);
          }
        });
  }

  private static boolean start(Statement statement, String sql, int value) throws SQLException {
    if (statement instanceof PreparedStatement prepared) {
      if (sql.contains("?")) {
        prepared.setInt(1, value);
      }
      return prepared.execute();
    }
    return statement.execute(
        sql.replace("?", Integer.toString(value)), Statement.RETURN_GENERATED_KEYS);
  }

  private void preparedBatch() {
    String sql = oneOf(WRITES);
    int[] values = {value(), value(), value()};
    boolean wantsKeys = random.nextBoolean();
    note(
        "%s with %s, keys %s".formatted(sql, Arrays.toString(values), wantsKeys),
        () -> {
          try (PreparedStatement statement =
              connection.prepareStatement(
                  sql, wantsKeys ? Statement.RETURN_GENERATED_KEYS : Statement.NO_GENERATED_KEYS)) {
            return Arrays.toString(batch(statement, values))
                + (wantsKeys ? JdbcCalls.values(statement.getGeneratedKeys()) : "");
          }
        });
  }

  private String textBatch() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (String sql : List.of(oneOf(WRITES), "CALL commits(?)", oneOf(WRITES))) {
        statement.addBatch(sql.replace("?", Integer.toString(value())));
      }
      return Arrays.toString(statement.executeBatch());
    }
  }

  private int outParameter() throws SQLException {
    try (CallableStatement call = connection.prepareCall("{call counts(?)}")) {
      call.registerOutParameter(1, Types.INTEGER);
      call.execute();
      return call.getInt(1);
    }
  }

  private void note(String name, Call call) {
    try {
      seen.add(
          name + " -> " + call.run() + (random.nextBoolean() ? ", warnings " + warnings() : ""));
    } catch (SQLException failure) {
      seen.add(
          "%s -> error %d %s %s %s"
              .formatted(
                  name,
                  failure.getErrorCode(),
                  failure.getSQLState(),
                  failure.getClass().getSimpleName(),
                  failure instanceof BatchUpdateException batch
                      ? Arrays.toString(batch.getUpdateCounts())
                      : ""));
    }
  }

  private List<String> warnings() throws SQLException {
    List<String> warnings = new ArrayList<>();
    for (SQLWarning next = connection.getWarnings(); next != null; next = next.getNextWarning()) {
      warnings.add(next.getMessage());
    }
    return warnings;
  }

  private int value() {
    return random.nextInt(30);
  }

  private String oneOf(List<String> statements) {
    return statements.get(random.nextInt(statements.size()));
  }
}

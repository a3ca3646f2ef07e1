package io.restante.decision.table;

import io.restante.prepared.CommitId;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The statements on the table {@code restante_decision}, in SQL that each database understands.
 *
 * <p>A row is the decision about one commit. Its key lets only one of two inserts succeed: that of
 * the application's transaction, or that of a probe. One more row has the id of the database.
 *
 * @param name the name of the table, usually with its schema
 * @param seconds the time limit of each statement, or 0 for that of the caller's transaction
 */
record DecisionTable(Connection connection, String name, int seconds) {
  static final String NAME = "restante_decision";

  private static final String COMMITTED = "committed";
  private static final String ABORTED = "aborted";

  /** The key of the row whose column {@code installation} has the id of the database. */
  private static final String DATABASE = "0";

  /** The class of SQL states for a key that exists. */
  private static final String DUPLICATE = "23";

  private static final Map<String, String> PRODUCTS =
      Map.of(
          "MariaDB",
          "mariadb",
          "MySQL",
          "mysql",
          "PostgreSQL",
          "postgresql",
          "H2",
          "h2",
          "Oracle",
          "oracle",
          "Microsoft SQL Server",
          "sqlserver",
          "DB2",
          "db2");

  /** Returns the name in the schema of a new connection, which an application may leave later. */
  static String nameIn(Connection connection) throws SQLException {
    DatabaseMetaData database = connection.getMetaData();
    String schema = connection.getSchema();
    if (schema == null && database.supportsCatalogsInDataManipulation()) {
      schema = connection.getCatalog();
    }
    String quote = database.getIdentifierQuoteString().strip();
    return schema == null || schema.isEmpty()
        ? NAME
        : quote + schema.replace(quote, quote + quote) + quote + "." + NAME;
  }

  /** Returns the word for this database in {@code restantectl decision-table}. */
  Optional<String> dialect() throws SQLException {
    String product = connection.getMetaData().getDatabaseProductName();
    return PRODUCTS.keySet().stream().filter(product::startsWith).findAny().map(PRODUCTS::get);
  }

  boolean isInMemory() throws SQLException {
    return Objects.toString(connection.getMetaData().getURL(), "")
        .matches("(?i)jdbc:(h2|hsqldb|derby):mem.*");
  }

  void create(String dialect) throws SQLException {
    try (InputStream script =
        DecisionTable.class.getResourceAsStream("/db/decision/" + dialect + ".sql")) {
      update(
          new String(script.readAllBytes(), StandardCharsets.UTF_8)
              .replace(";", "")
              .replace(NAME, "%s"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Optional<String> databaseId() throws SQLException {
    return column("SELECT installation FROM %s WHERE id = ?", 0, DATABASE).stream().findAny();
  }

  /** Gives the database an id, unless it has one. Returns its id. */
  String ensureDatabaseId(CommitId proposed) throws SQLException {
    if (databaseId().isEmpty()) {
      insertUnlessPresent(DATABASE, proposed.text(), "database");
    }
    return databaseId().orElseThrow(() -> new SQLException("Its rows cannot be read"));
  }

  /** Runs each kind of write, and rolls it back. */
  void requireRights(CommitId unused) throws SQLException {
    connection.setAutoCommit(false);
    try {
      insert(unused.text(), DATABASE, ABORTED);
      touch(unused);
      update("DELETE FROM %s WHERE id = ?", unused.text());
    } finally {
      connection.rollback();
      connection.setAutoCommit(true);
    }
  }

  /** Inserts the decision, which counts only if the transaction of the connection commits. */
  void commitWith(CommitId id, String installation) throws SQLException {
    insert(id.text(), installation, COMMITTED);
  }

  /**
   * Returns true if a commit has taken place. Otherwise makes sure that it never will. Each
   * statement must commit by itself. The insert waits for a transaction that is still open.
   */
  boolean probe(CommitId id, String installation) throws SQLException {
    return !insertUnlessPresent(id.text(), installation, ABORTED)
        && confirm(id).orElseThrow(() -> new SQLException("The decision is not visible yet"));
  }

  /**
   * Returns a stored decision. It changes the row first, because InnoDB shows a commit before it is
   * durable.
   */
  Optional<Boolean> confirm(CommitId id) throws SQLException {
    return touch(id) == 0
        ? Optional.empty()
        : column("SELECT outcome FROM %s WHERE id = ?", 0, id.text()).stream()
            .findAny()
            .map(COMMITTED::equals);
  }

  /** Returns the texts of those ids whose commit can be seen. */
  Set<String> committed(List<CommitId> ids) throws SQLException {
    String parameters = String.join(", ", Collections.nCopies(ids.size(), "?"));
    return Set.copyOf(
        column(
            "SELECT id FROM %s WHERE outcome = '" + COMMITTED + "' AND id IN (" + parameters + ")",
            0,
            ids.stream().map(CommitId::text).toArray(String[]::new)));
  }

  /** Deletes the oldest decisions of an installation before a time. Returns their number. */
  int deleteBefore(Instant time, String installation, int limit) throws SQLException {
    List<String> ids =
        column(
            "SELECT id FROM %s WHERE id < ? AND installation = ? ORDER BY id",
            limit, CommitId.firstAt(time).text(), installation);
    return ids.isEmpty()
        ? 0
        : update(
            "DELETE FROM %s WHERE id BETWEEN ? AND ? AND installation = ?",
            ids.get(0), ids.get(ids.size() - 1), installation);
  }

  private int touch(CommitId id) throws SQLException {
    return update("UPDATE %s SET probes = probes + 1 WHERE id = ?", id.text());
  }

  private boolean insertUnlessPresent(String id, String installation, String outcome)
      throws SQLException {
    try {
      insert(id, installation, outcome);
      return true;
    } catch (SQLException failure) {
      if (Objects.toString(failure.getSQLState(), "").startsWith(DUPLICATE)) {
        return false;
      }
      throw failure;
    }
  }

  private void insert(String id, String installation, String outcome) throws SQLException {
    update(
        "INSERT INTO %s (id, installation, outcome, probes) VALUES (?, ?, ?, 0)",
        id, installation, outcome);
  }

  private int update(String sql, String... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql.replace("%s", name))) {
      return bound(statement, values).executeUpdate();
    }
  }

  /**
   * @param limit 0 for all rows
   */
  private List<String> column(String sql, int limit, String... values) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql.replace("%s", name))) {
      statement.setMaxRows(limit);
      try (ResultSet rows = bound(statement, values).executeQuery()) {
        List<String> texts = new ArrayList<>();
        while (rows.next()) {
          texts.add(rows.getString(1));
        }
        return texts;
      }
    }
  }

  private PreparedStatement bound(PreparedStatement statement, String... values)
      throws SQLException {
    if (seconds > 0) {
      statement.setQueryTimeout(seconds);
    }
    for (int i = 0; i < values.length; i++) {
      statement.setString(i + 1, values[i]);
    }
    return statement;
  }
}

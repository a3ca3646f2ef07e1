package io.restante.transaction.lastresource.table;

import io.restante.engine.prepared.CommitId;
import io.restante.engine.prepared.CommitStatus;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Reads and writes table {@code restante_decision}, the transaction log of the logging last
 * resource protocol.
 *
 * <p>A row is the decision about one commit: committed or aborted. Its key lets only one of two
 * inserts succeed: that of the application's transaction, or that of a probe. A probe resolves a
 * commit in doubt by trying to insert "aborted". One more row has the id of the database.
 *
 * @param name the name of the table, usually with its schema
 */
record DecisionTable(SqlSession session, String name) {
  static final String NAME = "restante_decision";

  private static final String COMMITTED = "committed";
  private static final String ABORTED = "aborted";

  /** The key of the row whose column {@code installation} has the id of the database. */
  private static final String DATABASE_ID_KEY = "0";

  /** The class of SQL states for a key that exists. */
  private static final String DUPLICATE_KEY_STATE_CLASS = "23";

  private static final String INSERT =
      "INSERT INTO %s (id, installation, outcome, probes) VALUES (?, ?, ?, 0)";

  /** Returns the table in the schema of a new connection, which an application may leave later. */
  static DecisionTable of(SqlSession session) throws SQLException {
    Connection connection = session.connection();
    DatabaseMetaData database = connection.getMetaData();
    return new DecisionTable(
        session,
        session
            .dialect()
            .tableName(
                database.getIdentifierQuoteString().strip(),
                database.supportsCatalogsInDataManipulation() ? connection.getCatalog() : null,
                connection.getSchema()));
  }

  Connection connection() {
    return session.connection();
  }

  boolean isInMemory() throws SQLException {
    return Objects.toString(connection().getMetaData().getURL(), "")
        .matches("(?i)jdbc:(h2|hsqldb|derby):mem.*");
  }

  void create(String resource) throws SQLException {
    try (InputStream script = DecisionTable.class.getResourceAsStream(resource)) {
      update(
          new String(script.readAllBytes(), StandardCharsets.UTF_8)
              .replace(";", "")
              .replace(NAME, "%s"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  Optional<String> databaseId() throws SQLException {
    return column("SELECT installation FROM %s WHERE id = ?", 0, DATABASE_ID_KEY).stream()
        .findAny();
  }

  /** Gives the database an id, unless it has one. Returns its id. */
  String ensureDatabaseId(CommitId proposed) throws SQLException {
    if (databaseId().isEmpty()) {
      insertUnlessPresent(DATABASE_ID_KEY, proposed.text(), "database");
    }
    return databaseId().orElseThrow(() -> new SQLException("Its rows cannot be read"));
  }

  /** Returns true if a read of this table can make PostgreSQL fail the transaction. */
  boolean takesPredicateLocks() throws SQLException {
    return isPostgres() && column("SHOW transaction_isolation", 0).contains("serializable");
  }

  /**
   * Identifies a database of a running PostgreSQL, without a read of a table. Is empty on other
   * products.
   */
  List<String> location() throws SQLException {
    return isPostgres()
        ? column(
            "SELECT concat(extract(epoch FROM pg_postmaster_start_time()), ' ', current_database())",
            0)
        : List.of();
  }

  /**
   * Returns the names of the database and the table, which its replicas share. The catalog of
   * PostgreSQL's driver can be the alias of a proxy.
   */
  String qualifiedName() throws SQLException {
    String database =
        isPostgres() ? column("SELECT current_database()", 0).get(0) : connection().getCatalog();
    return Objects.toString(database, "") + " " + name;
  }

  /**
   * Requires the rights, and a table whose rows prove a commit. It locks only the unused key, and
   * rolls each write back.
   */
  void requireUsable(CommitId unused) throws SQLException {
    boolean hasKey = hasPrimaryKey();
    String defect =
        session.rolledBack(
            () -> {
              delete(unused);
              insert(unused.text(), DATABASE_ID_KEY, COMMITTED);
              if (confirm(unused) != CommitStatus.COMMITTED) {
                return "It does not return a row as it was written";
              }
              // A refused insert is an error in the database's log, so it is the last resort.
              return !hasKey && insertUnlessPresent(unused.text(), DATABASE_ID_KEY, ABORTED)
                  ? "It takes two rows with one id. Make id its primary key"
                  : null;
            });
    if (!committed(List.of(unused)).isEmpty()) {
      delete(unused);
      defect =
          "It keeps a row after a rollback. Give it an engine with transactions, such as InnoDB";
    } else if (isUnlogged()) {
      defect = "It is unlogged, so a crash empties it. Alter it with SET LOGGED";
    }
    if (defect != null) {
      throw new SQLException(defect);
    }
  }

  /** Inserts the decision, which counts only if the transaction of the connection commits. */
  void commitWith(CommitId id, String installation) throws SQLException {
    if (isPostgres()) {
      column(
          INSERT + " RETURNING " + PostgresCommits.SETTINGS, 0, id.text(), installation, COMMITTED);
    } else {
      insert(id.text(), installation, COMMITTED);
    }
  }

  /**
   * Returns true if a commit has taken place. Otherwise makes sure that it never will. Each
   * statement must commit by itself. The insert waits for a transaction that is still open.
   */
  boolean probe(CommitId id, String installation) throws SQLException {
    if (insertUnlessPresent(id.text(), installation, ABORTED)) {
      return false;
    }
    CommitStatus stored = confirm(id);
    if (stored == CommitStatus.UNKNOWN) {
      throw new SQLException("The decision is not visible yet");
    }
    return stored == CommitStatus.COMMITTED;
  }

  /**
   * Returns a stored decision. It changes the row first, because a database can show a commit
   * before it is durable, or before a replica has it.
   */
  CommitStatus confirm(CommitId id) throws SQLException {
    return touch(id) == 0
        ? CommitStatus.UNKNOWN
        : column("SELECT outcome FROM %s WHERE id = ?", 0, id.text()).stream()
            .findAny()
            .map(outcome -> CommitStatus.of(COMMITTED.equals(outcome)))
            .orElse(CommitStatus.UNKNOWN);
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

  private boolean isPostgres() {
    return session.dialect() == SqlDialect.POSTGRESQL;
  }

  private boolean hasPrimaryKey() throws SQLException {
    Connection connection = session.connection();
    DatabaseMetaData database = connection.getMetaData();
    String table = database.storesUpperCaseIdentifiers() ? NAME.toUpperCase(Locale.ROOT) : NAME;
    try (ResultSet key =
        database.getPrimaryKeys(connection.getCatalog(), connection.getSchema(), table)) {
      return key.next() && key.getString("COLUMN_NAME").equalsIgnoreCase("id") && !key.next();
    }
  }

  private boolean isUnlogged() throws SQLException {
    return isPostgres()
        && column("SELECT relpersistence FROM pg_class WHERE oid = to_regclass(?)", 0, name)
            .contains("u");
  }

  private void delete(CommitId id) throws SQLException {
    update("DELETE FROM %s WHERE id = ?", id.text());
  }

  private int touch(CommitId id) throws SQLException {
    String sql = "UPDATE %s SET probes = probes + 1 WHERE id = ?";
    return isPostgres()
        ? session
            .committed(
                () -> column(sql + " RETURNING " + PostgresCommits.WAIT_FOR_STANDBY, 0, id.text()))
            .size()
        : update(sql, id.text());
  }

  private boolean insertUnlessPresent(String id, String installation, String outcome)
      throws SQLException {
    try {
      insert(id, installation, outcome);
      return true;
    } catch (SQLException failure) {
      if (Objects.toString(failure.getSQLState(), "").startsWith(DUPLICATE_KEY_STATE_CLASS)) {
        return false;
      }
      throw failure;
    }
  }

  private void insert(String id, String installation, String outcome) throws SQLException {
    update(INSERT, id, installation, outcome);
  }

  private int update(String sql, String... values) throws SQLException {
    return session.update(sql.replace("%s", name), values);
  }

  private List<String> column(String sql, int limit, String... values) throws SQLException {
    return session.column(sql.replace("%s", name), limit, values);
  }
}

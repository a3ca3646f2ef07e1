package io.restante.ctl.preflight;

import io.restante.client.database.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Checks that no filter keeps Restante's schema out of the binary log, or out of Galera. */
final class LogFilter {
  private static final String CHECK = "log filter";

  private final Sql sql;
  private final Findings findings;

  LogFilter(Sql sql, Findings findings) {
    this.sql = sql;
    this.findings = findings;
  }

  void check(String database, boolean isGalera) throws SQLException {
    if (!isGalera && sql.number("SELECT @@global.log_bin") == 0) {
      return;
    }
    Optional<String> only = variable("BINLOG_DO_DB");
    Optional<String> filter;
    if (only.isPresent()) {
      filter = excluding(database, only.get(), variable("BINLOG_IGNORE_DB").orElse(""));
    } else {
      try {
        filter =
            isLogged(isGalera) ? Optional.empty() : Optional.of("binlog_do_db or binlog_ignore_db");
      } catch (SQLException noTableYet) {
        findings.warn(
            CHECK,
            "The filters of this server cannot be checked before the first start. Make sure that"
                + " binlog_do_db and binlog_ignore_db do not leave out %s.".formatted(database));
        return;
      }
    }
    if (filter.isEmpty()) {
      findings.ok(CHECK, "No filter leaves out the database " + database + ".");
      return;
    }
    String found =
        "The filter %s leaves out the database %s, so %s. Remove the filter, and restart MariaDB.";
    if (isGalera) {
      findings.fail(
          CHECK, found.formatted(filter.get(), database, "the other servers of Galera lack it"));
    } else {
      findings.warn(
          CHECK,
          found.formatted(
              filter.get(), database, "replicas and a recovery to a point in time lack it"));
    }
  }

  /** MariaDB disregards {@code binlog_ignore_db} if {@code binlog_do_db} has a name. */
  static Optional<String> excluding(String database, String only, String ignored) {
    if (!only.isEmpty()) {
      return has(only, database) ? Optional.empty() : Optional.of("binlog_do_db=" + only);
    }
    return has(ignored, database) ? Optional.of("binlog_ignore_db=" + ignored) : Optional.empty();
  }

  private static boolean has(String names, String database) {
    return List.of(names.split(",")).contains(database);
  }

  /** Returns nothing before MariaDB 11.2, which has no variables for the filters. */
  private Optional<String> variable(String name) throws SQLException {
    String query =
        "SELECT COALESCE(VARIABLE_VALUE, '') FROM information_schema.GLOBAL_VARIABLES WHERE VARIABLE_NAME = ?";
    return sql.list(query, row -> row.getString(1), name).stream().findFirst();
  }

  /** Inserts and deletes a row with a random key in one transaction, which leaves nothing. */
  private boolean isLogged(boolean isGalera) throws SQLException {
    String lastCommit = isGalera ? "SELECT WSREP_LAST_WRITTEN_GTID()" : "SELECT @@last_gtid";
    List<String> before = sql.list(lastCommit, row -> row.getString(1));
    long id = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE);
    sql.execute("BEGIN");
    try {
      sql.update("INSERT INTO flush_marker (id, number) VALUES (?, 0)", id);
      sql.update("DELETE FROM flush_marker WHERE id = ?", id);
      sql.execute("COMMIT");
    } finally {
      sql.execute("ROLLBACK");
    }
    return !sql.list(lastCommit, row -> row.getString(1)).equals(before);
  }
}

package io.restante.driver;

import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Notices that the server has rolled the transaction of a session back, and remembers this until
 * {@code rollback()}. Otherwise the next statement would begin a new transaction, and the commit
 * would report success for a part of the work. A transaction is lost in these ways:
 *
 * <ul>
 *   <li>A statement fails with an error that rolls back, such as a deadlock, and its caller goes
 *       on.
 *   <li>Galera aborts it for a schema change, and reports no error. MariaDB 10.11 answers a bulk
 *       statement with OK then, and only the status shows that no transaction is open.
 *   <li>The application rolls it back by SQL, also in a routine. This concerns only a transaction
 *       with statements of Restante, because plain JDBC allows it.
 * </ul>
 *
 * <p>With auto-commit, no transaction counts as open. Not thread-safe.
 */
final class TransactionWatch {
  private static final int DEADLOCK = 1213;
  private static final int LOCK_WAIT_TIMEOUT = 1205;

  /** A deadlock, a changed record with {@code innodb_snapshot_isolation}, a full lock table. */
  private static final Set<Integer> ROLL_BACK = Set.of(DEADLOCK, 1020, 1206);

  /** These never end a transaction by themselves. The empty word stands for a ping. */
  private static final Set<String> KEEP_OPEN =
      Set.of("", "INSERT", "UPDATE", "DELETE", "REPLACE", "SELECT", "WITH", "DO", "SHOW");

  /** These run other statements, which may commit, roll back, or hide an error in a handler. */
  private static final Set<String> ROUTINES = Set.of("CALL", "BEGIN", "EXECUTE");

  private static final Pattern CHAINED_ROLLBACK =
      Pattern.compile("(?i)\\s*ROLLBACK(?:\\s+WORK)?\\s+AND\\s+CHAIN\\b");

  private static final String BY_SQL =
      "A statement of the application has ended the transaction, by ROLLBACK or in a routine.";

  private boolean timeoutRollsBack;
  private boolean open;
  private boolean inDoubt;
  private int lastError;
  private boolean hasStatementOfRestante;
  private boolean endedBySql;
  private Loss loss;

  /** Whether the statement that has left the doubt may have committed, as a schema change does. */
  private boolean mayHaveCommitted;

  /** The counters before a routine whose effect is not known yet, or null. */
  private Ends beforeRoutine;

  private boolean endedInRoutine;

  /**
   * How many statements {@code COMMIT} and {@code ROLLBACK} a session has run, also in routines.
   */
  record Ends(long commits, long rollbacks) {}

  /**
   * @param isReported whether a caller has got an error for it
   */
  private record Loss(String why, int number, boolean isReported) {}

  /** Notes that the server has {@code innodb_rollback_on_timeout}. */
  void timeoutRollsBack() {
    timeoutRollsBack = true;
  }

  boolean isOpen() {
    return open;
  }

  /** Returns true if only a ping can show whether the transaction is still open. */
  boolean isInDoubt() {
    return inDoubt && loss == null;
  }

  /** Notes an answer without a status: that of a preparation, or the start of a streamed result. */
  void answeredWithoutStatus() {
    inDoubt = open;
  }

  /** Notes the status in an answer. */
  void answered(String sql, boolean isOpen) {
    if (open && !mayHaveCommitted && (!isOpen || CHAINED_ROLLBACK.matcher(sql).lookingAt())) {
      endedBy(SqlText.verb(sql));
    }
    mayHaveCommitted = false;
    open = isOpen;
    inDoubt = false;
    lastError = 0;
  }

  /** Notes an error. It has no status, so most errors leave a doubt. */
  void failed(String sql, int number) {
    if (!open) {
      return;
    }
    String verb = SqlText.verb(sql);
    if (ROLL_BACK.contains(number) || (number == LOCK_WAIT_TIMEOUT && timeoutRollsBack)) {
      // The caller of a ping sees no error.
      lose(new Loss(rolledBackBy(number), number, !verb.isEmpty()));
    } else {
      inDoubt = true;
      lastError = number;
      mayHaveCommitted =
          !KEEP_OPEN.contains(verb) && !ROUTINES.contains(verb) && !verb.equals("ROLLBACK");
    }
  }

  /** Returns true if only the counters of the session can show what a statement does. */
  boolean needsCounters(String sql) {
    return open && !sql.startsWith(SqlText.OF_RESTANTE) && ROUTINES.contains(SqlText.verb(sql));
  }

  void routineBegins(Ends before) {
    beforeRoutine = before;
    endedInRoutine = false;
  }

  /** Returns the counters before the last routine once, or null if its effect is known. */
  Ends takeRoutine() {
    Ends before = beforeRoutine;
    beforeRoutine = null;
    return loss == null ? before : null;
  }

  /** A routine that ends the transaction without a commit has hidden an error. */
  void routineHasEnded(Ends before, Ends after) {
    if (after.rollbacks() > before.rollbacks()
        || (endedInRoutine && after.commits() == before.commits())) {
      rolledBackBySql();
    }
  }

  /** Requires that a statement may run. */
  void admit(String sql) throws SQLException {
    if (sql.startsWith(SqlText.OF_RESTANTE)) {
      hasStatementOfRestante = true;
      if (endedBySql) {
        lose(new Loss(BY_SQL, 0, true));
      }
    } else if (loss != null
        && !hasStatementOfRestante
        && sql.matches("(?i)\\s*ROLLBACK(\\s+WORK)?[\\s;]*")) {
      end();
      endedBySql = true;
    }
    requireNotLost();
  }

  /** Throws the error that the server has not sent for the last statement, if there is one. */
  void requireNoSilentLoss() throws SQLException {
    if (loss != null && !loss.isReported()) {
      loss = new Loss(loss.why(), loss.number(), true);
      throw new SQLTransactionRollbackException(
          loss.why() + " Roll back, and repeat the transaction.", "40001", loss.number());
    }
  }

  void requireNotLost() throws SQLException {
    requireNoSilentLoss();
    if (loss != null) {
      throw new SQLTransactionRollbackException(
          loss.why() + " Nothing runs or commits until the rollback.",
          CommitCheckingConnection.ROLLED_BACK,
          loss.number());
    }
  }

  boolean isLost() {
    return loss != null;
  }

  /** Forgets the transaction, because its commit or rollback follows. */
  void end() {
    open = false;
    inDoubt = false;
    hasStatementOfRestante = false;
    endedBySql = false;
    mayHaveCommitted = false;
    beforeRoutine = null;
    loss = null;
  }

  private void endedBy(String verb) {
    if (KEEP_OPEN.contains(verb)) {
      lose(
          lastError == 0
              ? new Loss("The database has rolled the transaction back.", DEADLOCK, false)
              : new Loss(rolledBackBy(lastError), lastError, true));
    } else if (ROUTINES.contains(verb)) {
      endedInRoutine = true;
    } else if (verb.equals("ROLLBACK")) {
      rolledBackBySql();
    }
  }

  private void rolledBackBySql() {
    endedBySql = true;
    if (hasStatementOfRestante) {
      lose(new Loss(BY_SQL, 0, true));
    }
  }

  private void lose(Loss first) {
    loss = loss == null ? first : loss;
  }

  private static String rolledBackBy(int number) {
    return "The database has rolled the transaction back with the error " + number + ".";
  }
}

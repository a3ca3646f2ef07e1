package io.restante.driver;

import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.Set;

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
 *   <li>The application ends it by SQL that may roll back. This concerns only a transaction with
 *       statements of Restante, because plain JDBC allows it.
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

  /** These may roll back, or hide an error in a handler. All other statements can only commit. */
  private static final Set<String> MAY_ROLL_BACK = Set.of("ROLLBACK", "CALL", "BEGIN", "EXECUTE");

  private static final String BY_SQL =
      "A statement of the application has ended the transaction, by ROLLBACK or in a routine.";

  private boolean timeoutRollsBack;
  private boolean open;
  private boolean inDoubt;
  private int lastError;
  private boolean hasStatementOfRestante;
  private boolean endedBySql;
  private Loss loss;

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
    if (open && !isOpen) {
      endedBy(SqlText.verb(sql));
    }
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
    } else if (KEEP_OPEN.contains(verb) || MAY_ROLL_BACK.contains(verb)) {
      inDoubt = true;
      lastError = number;
    } else {
      // A schema change commits before it fails. The next status shows whether it has.
      open = false;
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
    loss = null;
  }

  private void endedBy(String verb) {
    if (KEEP_OPEN.contains(verb)) {
      lose(
          lastError == 0
              ? new Loss("The database has rolled the transaction back.", DEADLOCK, false)
              : new Loss(rolledBackBy(lastError), lastError, true));
    } else if (MAY_ROLL_BACK.contains(verb)) {
      endedBySql = true;
      if (hasStatementOfRestante) {
        lose(new Loss(BY_SQL, 0, true));
      }
    }
  }

  private void lose(Loss first) {
    loss = loss == null ? first : loss;
  }

  private static String rolledBackBy(int number) {
    return "The database has rolled the transaction back with the error " + number + ".";
  }
}

package io.restante.driver;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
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
 *   <li>The application rolls it back by SQL, also in a routine. This concerns only a transaction
 *       with statements of Restante, because plain JDBC allows it.
 * </ul>
 *
 * <p>SQL can also commit a part of a transaction, as DDL does. A repetition would store that part
 * again. So such a transaction goes on with a warning, unless SQL has also rolled back. The
 * counters show neither which came first nor what was lost, so each rollback counts as a loss of
 * rows.
 *
 * <p>With auto-commit, no transaction counts as open. Not thread-safe.
 */
final class TransactionWatch {
  private static final System.Logger LOG = System.getLogger(TransactionWatch.class.getName());

  private static final int DEADLOCK = 1213;
  private static final int LOCK_WAIT_TIMEOUT = 1205;

  /** A deadlock, a changed record with {@code innodb_snapshot_isolation}, a full lock table. */
  private static final Set<Integer> ROLLBACK_ERRORS = Set.of(DEADLOCK, 1020, 1206);

  private static final String ROLLED_BACK_BY_SQL =
      "A statement of the application has ended the transaction, by ROLLBACK or in a routine. To undo only a part, roll back to a savepoint.";
  private static final String COMMITTED_IN_PART =
      "A transaction with messages is not atomic: SQL of the application has committed a part of it. After a failure, that part can be stored twice. Move COMMIT, START TRANSACTION and DDL such as TRUNCATE out of the transaction and its routines.";

  private final SessionCounters counters = new SessionCounters();
  private boolean hasWarned;

  private boolean timeoutRollsBack;
  private boolean open;
  private boolean hasStatementOfRestante;
  private boolean rolledBackBySql;
  private boolean committedBySql;
  private boolean endedInRoutine;
  private Loss loss;

  /** Whether the transaction had no uncommitted or unchecked work before the last statement. */
  private boolean canOnlyUndoItself;

  /** The effect of the statement whose answer had no status, or null. */
  private TransactionEffect doubt;

  private int lastError;

  /** A loss after a routine without a status, unless the counters show what the routine did. */
  private Loss suspected;

  /** The rows of a batch and the answers to a statement share one text, which is parsed once. */
  private String lastSql = "";

  private TransactionEffect lastEffect = TransactionEffect.NONE;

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

  /** Returns true if the transaction is open, and no statement in doubt can have committed it. */
  boolean isKnownOpen() {
    return open && (doubt == null || doubt == TransactionEffect.NONE);
  }

  /** Returns true if only another answer can show whether the transaction is still open. */
  boolean isInDoubt() {
    return doubt != null && loss == null;
  }

  /** Notes an answer without a status: that of a preparation, or the start of a streamed result. */
  void answeredWithoutStatus(String sql) {
    doubt = open ? effectOf(sql) : null;
  }

  /** Notes the status in an answer. */
  void answered(String sql, boolean isOpen) {
    TransactionEffect effect = effectOf(sql);
    if (open && effect == TransactionEffect.COMMIT) {
      committedBySql = true;
    } else if (open && effect == TransactionEffect.ROLLBACK) {
      noteRollbackBySql();
    } else if (open && !isOpen) {
      endedBy(effect);
    }
    open = isOpen;
    doubt = null;
    lastError = 0;
  }

  /** Notes an error. It has no status, so most errors leave a doubt. */
  void failed(String sql, int number) {
    noteError(sql, number, effectOf(sql));
  }

  /** Notes the error of a statement that has not run, and so has committed nothing. */
  void preparationFailed(String sql, int number) {
    noteError(sql, number, TransactionEffect.NONE);
  }

  private void noteError(String sql, int number, TransactionEffect effect) {
    if (effectOf(sql) == TransactionEffect.COMMIT || effectOf(sql) == TransactionEffect.ROLLBACK) {
      counters.outdate();
    }
    if (!open) {
      if (effect == TransactionEffect.ROUTINE && canOnlyUndoItself) {
        // The application has got the error, and the routine can have undone only its own work.
        counters.skipRoutine();
      }
      return;
    }
    if (ROLLBACK_ERRORS.contains(number) || (number == LOCK_WAIT_TIMEOUT && timeoutRollsBack)) {
      // The caller of a ping sees no error.
      lose(new Loss(rolledBackBy(number), number, !sql.isEmpty()));
    } else {
      // In a batch, an earlier error can still be in doubt.
      doubt = doubt == null || effect != TransactionEffect.NONE ? effect : doubt;
      lastError = number;
    }
  }

  /** Returns true if {@link #counted} must come before a statement without auto-commit. */
  boolean needsCounters(String sql) {
    return loss == null
        && (counters.hasUncheckedRoutine()
            ? SqlText.isOfRestante(sql)
            : counters.needsBaseline(sql, effectOf(sql)));
  }

  /** Returns true if {@link #counted} must come before the commit. */
  boolean needsCountersToCommit() {
    return loss == null
        && counters.hasUncheckedRoutine()
        && (hasStatementOfRestante || suspected != null);
  }

  /** Notes the counters of the session, and with them what the last routines have done. */
  void counted(SessionCounters.Counts now) {
    boolean followsRoutine = counters.hasUncheckedRoutine();
    SessionCounters.Counts added = counters.renew(now);
    if (followsRoutine) {
      committedBySql |= added.commits() > 0;
      if (added.rollbacks() > 0) {
        noteRollbackBySql();
      } else if (endedInRoutine && added.commits() <= 0) {
        endedWithoutStatement(added.engineRollbacks() > 0);
      }
    }
    endedInRoutine = false;
    suspected = null;
  }

  /**
   * Notes a statement before it is sent to run.
   *
   * @param followsAnother whether an earlier statement of its batch may begin a transaction
   */
  void sends(String sql, boolean followsAnother, boolean autoCommit) {
    canOnlyUndoItself = !open && !followsAnother && !counters.hasUncheckedRoutine();
    counters.count(effectOf(sql), autoCommit);
    if (autoCommit && !counters.hasUncheckedRoutine()) {
      counters.transactionEnded();
    }
  }

  /** Requires that a statement may run. */
  void admit(String sql) throws SQLException {
    if (SqlText.isOfRestante(sql)) {
      hasStatementOfRestante = true;
      if (rolledBackBySql) {
        lose(new Loss(ROLLED_BACK_BY_SQL, 0, true));
      }
    } else if (loss != null
        && !hasStatementOfRestante
        && sql.matches("(?i)\\s*ROLLBACK(\\s+WORK)?[\\s;]*")) {
      end();
      rolledBackBySql = true;
    }
    requireNotLost();
  }

  /** Requires that a commit would complete the work. Does not call a stored part rolled back. */
  void admitCommit() throws SQLException {
    if (loss != null && committedBySql && hasStatementOfRestante) {
      throw new SQLNonTransientConnectionException(
          loss.why() + " But SQL of the application has also committed, so a part may be stored.",
          CommitCheckingConnection.UNKNOWN);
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
    if (committedBySql && hasStatementOfRestante && !hasWarned) {
      hasWarned = true;
      LOG.log(Level.WARNING, COMMITTED_IN_PART);
    }
    open = false;
    doubt = null;
    hasStatementOfRestante = false;
    rolledBackBySql = false;
    committedBySql = false;
    endedInRoutine = false;
    suspected = null;
    loss = null;
    counters.transactionEnded();
  }

  /** Notes a reset of the session, which rolls back and clears the counters. */
  void reset() {
    counters.outdate();
    end();
  }

  TransactionEffect effectOf(String sql) {
    if (!sql.equals(lastSql)) {
      lastSql = sql;
      lastEffect = TransactionEffect.of(sql);
    }
    return lastEffect;
  }

  private void endedBy(TransactionEffect answered) {
    boolean isOfEarlier = answered == TransactionEffect.NONE && doubt != null;
    Loss byServer =
        lastError == 0
            ? new Loss("The database has rolled the transaction back.", DEADLOCK, false)
            : new Loss(rolledBackBy(lastError), lastError, true);
    switch (isOfEarlier ? doubt : answered) {
      case NONE, ROLLBACK -> lose(byServer);
      case SET, COMMIT, OTHER -> committedBySql = true;
      case ROUTINE -> {
        endedInRoutine = true;
        suspected = isOfEarlier ? byServer : suspected;
      }
    }
  }

  /** Only an error or a switch of auto-commit ends a transaction without a counted statement. */
  private void endedWithoutStatement(boolean mayHaveFailed) {
    if (suspected != null) {
      lose(suspected);
    } else if (mayHaveFailed) {
      noteRollbackBySql();
    } else {
      committedBySql = true;
    }
  }

  private void noteRollbackBySql() {
    rolledBackBySql = true;
    if (hasStatementOfRestante) {
      lose(new Loss(ROLLED_BACK_BY_SQL, 0, true));
    }
  }

  private void lose(Loss first) {
    loss = loss == null ? first : loss;
  }

  private static String rolledBackBy(int number) {
    return "The database has rolled the transaction back with the error " + number + ".";
  }
}

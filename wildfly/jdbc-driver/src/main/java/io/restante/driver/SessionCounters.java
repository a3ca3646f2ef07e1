package io.restante.driver;

import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * Shows what the routines of a transaction have done, by the status counters of the session.
 *
 * <p>A query of the counters overwrites {@code ROW_COUNT()}, {@code FOUND_ROWS()} and the warnings.
 * So this class keeps a baseline without queries where it can, and says when a query is due (ADR
 * 67). Not thread-safe.
 */
final class SessionCounters {
  /** Temporary tables have counters of their own, and commit nothing. */
  static final String QUERY =
      SqlText.WITHOUT_LIMITS
          + "SHOW SESSION STATUS WHERE Variable_name IN ('Com_rollback', 'Handler_rollback')"
          + " OR Variable_name NOT LIKE '%temporary%' AND Variable_name RLIKE"
          + " '^Com_(commit|begin|truncate|create|alter|drop|rename|analyze|check$|optimize|repair|flush|lock|grant|revoke)'";

  private Counts baseline = new Counts(0, 0, 0);
  private State state = State.OF_EARLIER_TRANSACTION;

  private enum State {
    CURRENT,
    /** A routine has run without auto-commit. The baseline stays until its effect is known. */
    BEFORE_ROUTINE,
    /** Another statement of this transaction may have changed the counters. */
    OF_THIS_TRANSACTION,
    OF_EARLIER_TRANSACTION
  }

  /**
   * @param commits statements that commit, explicitly or implicitly
   * @param rollbacks statements {@code ROLLBACK}
   * @param engineRollbacks rollbacks of statements or transactions, for any reason. A difference
   *     can include those of earlier transactions, so only 0 proves something
   */
  record Counts(long commits, long rollbacks, long engineRollbacks) {
    /** Reads the result of {@link #QUERY}. */
    static Counts of(ResultSet rows) throws SQLException {
      long commits = 0;
      long rollbacks = 0;
      long engineRollbacks = 0;
      while (rows.next()) {
        switch (rows.getString(1)) {
          case "Com_rollback" -> rollbacks = rows.getLong(2);
          case "Handler_rollback" -> engineRollbacks = rows.getLong(2);
          default -> commits += rows.getLong(2);
        }
      }
      return new Counts(commits, rollbacks, engineRollbacks);
    }

    Counts plus(long moreCommits, long moreRollbacks) {
      return new Counts(commits + moreCommits, rollbacks + moreRollbacks, engineRollbacks);
    }

    Counts minus(Counts earlier) {
      return new Counts(
          commits - earlier.commits,
          rollbacks - earlier.rollbacks,
          engineRollbacks - earlier.engineRollbacks);
    }
  }

  /** Returns true if the effect of a routine is not known yet. */
  boolean hasUncheckedRoutine() {
    return state == State.BEFORE_ROUTINE;
  }

  /** Returns true if the baseline must be renewed before a statement without auto-commit. */
  boolean needsBaseline(String sql, TransactionEffect effect) {
    boolean isChecked = effect == TransactionEffect.ROUTINE;
    return switch (state) {
      case CURRENT, BEFORE_ROUTINE -> false;
      case OF_THIS_TRANSACTION -> isChecked && !SqlText.readsDiagnostics(sql);
      case OF_EARLIER_TRANSACTION ->
          isChecked || (isWork(sql, effect) && !SqlText.readsDiagnostics(sql));
    };
  }

  /** Returns false for the statements with which the pool ends a transaction or prepares one. */
  private static boolean isWork(String sql, TransactionEffect effect) {
    return effect != TransactionEffect.SET
        && effect != TransactionEffect.ROLLBACK
        && !sql.equals("COMMIT");
  }

  /** Takes a new baseline. Returns the difference from the last one. */
  Counts renew(Counts now) {
    Counts difference = now.minus(baseline);
    baseline = now;
    state = State.CURRENT;
    return difference;
  }

  /** Notes a statement before it is sent. */
  void count(TransactionEffect effect, boolean autoCommit) {
    if (effect == TransactionEffect.COMMIT) {
      baseline = baseline.plus(1, 0);
    } else if (effect == TransactionEffect.ROLLBACK) {
      baseline = baseline.plus(0, 1);
    } else if (effect == TransactionEffect.ROUTINE && !autoCommit) {
      state = State.BEFORE_ROUTINE;
    } else if (effect == TransactionEffect.ROUTINE || effect == TransactionEffect.OTHER) {
      outdate();
    }
  }

  /** Notes that the counters may differ from the baseline. */
  void outdate() {
    if (state == State.CURRENT) {
      state = State.OF_THIS_TRANSACTION;
    }
  }

  /** Notes that the effect of the last routine does not matter. */
  void skipRoutine() {
    if (state == State.BEFORE_ROUTINE) {
      state = State.OF_THIS_TRANSACTION;
    }
  }

  void transactionEnded() {
    if (state != State.CURRENT) {
      state = State.OF_EARLIER_TRANSACTION;
    }
  }
}

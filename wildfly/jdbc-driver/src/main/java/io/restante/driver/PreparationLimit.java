package io.restante.driver;

import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Remembers for one connection that the server has reached {@code max_prepared_stmt_count}. The
 * connection then sends new statements as text, so that not each of them costs an error and a line
 * in the log. Not thread-safe.
 */
final class PreparationLimit {
  /** MariaDB's number of the error. */
  static final int ERROR = 1461;

  private static final System.Logger LOG = System.getLogger(PreparationLimit.class.getName());
  private static final Duration BACKOFF = Duration.ofMinutes(1);

  private boolean wasReached;
  private long reachedAt;

  /** Proves that a statement has not run. A routine can fail with the same number halfway. */
  static final class ReachedException extends SQLException {
    private static final long serialVersionUID = 1L;

    ReachedException(SQLException refusal) {
      super(refusal.getMessage(), refusal.getSQLState(), refusal.getErrorCode(), refusal);
    }
  }

  boolean isReached() {
    return wasReached && System.nanoTime() - reachedAt < BACKOFF.toNanos();
  }

  /** Returns true if the limit has kept a statement or a batch from running, and notes this. */
  boolean hasRefused(SQLException failure) {
    if (!(failure instanceof ReachedException || failure.getCause() instanceof ReachedException)) {
      return false;
    }
    if (!wasReached) {
      LOG.log(
          Level.WARNING,
          "The database prepares no more statements, so a connection sends them as text, which is slower. Raise max_prepared_stmt_count.");
    }
    wasReached = true;
    reachedAt = System.nanoTime();
    return true;
  }
}

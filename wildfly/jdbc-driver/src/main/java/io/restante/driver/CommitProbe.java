package io.restante.driver;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Finds out from the table {@code xa_commit} whether a {@link MarkedCommit} has committed. The row
 * of a transaction has its node identifier, and that of a probe has none.
 */
final class CommitProbe {
  private static final System.Logger LOG = System.getLogger(CommitProbe.class.getName());

  /** The update is a write, so its commit makes the row durable, and reaches the replicas. */
  private static final String INSERT =
      "INSERT INTO xa_commit (xid, probes) VALUES (?, 1)"
          + " ON DUPLICATE KEY UPDATE probes = probes + 1 RETURNING transactionManagerID IS NOT NULL";

  private static final Duration FIRST_DELAY = Duration.ofMillis(100);
  private static final Duration MAX_DELAY = Duration.ofSeconds(5);

  /** Each probe has a new connection, so that a full or stopped pool does not stop it. */
  interface Connections {
    Connection open() throws SQLException;
  }

  private final Connections connections;

  CommitProbe(Connections connections) {
    this.connections = connections;
  }

  /**
   * Returns true if the transaction has committed. Otherwise it can no longer commit. Waits without
   * a limit until the database answers, also after an interrupt, because a guess could lose data.
   */
  boolean hasCommitted(byte[] xid) {
    boolean wasInterrupted = false;
    try {
      for (long delay = FIRST_DELAY.toNanos(); ; delay = Math.min(2 * delay, MAX_DELAY.toNanos())) {
        try {
          return probe(xid);
        } catch (SQLException | RuntimeException failure) {
          LOG.log(
              delay == FIRST_DELAY.toNanos() ? Level.WARNING : Level.DEBUG,
              "The outcome of a commit beside XA resources is unknown. Its thread waits until the database answers. "
                  + failure);
        }
        wasInterrupted |= Thread.interrupted();
        LockSupport.parkNanos(delay);
      }
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private boolean probe(byte[] xid) throws SQLException {
    try (Connection connection = connections.open();
        PreparedStatement insert = connection.prepareStatement(INSERT)) {
      connection.setAutoCommit(false);
      insert.setBytes(1, xid);
      try (ResultSet row = insert.executeQuery()) {
        row.next();
        boolean hasCommitted = row.getBoolean(1);
        connection.commit();
        return hasCommitted;
      }
    }
  }
}

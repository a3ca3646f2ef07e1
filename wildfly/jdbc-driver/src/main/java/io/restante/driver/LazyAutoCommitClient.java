package io.restante.driver;

import java.sql.SQLException;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.client.util.ClosableLock;
import org.mariadb.jdbc.message.ClientMessage;

/**
 * Saves round trips by switching auto-commit on only when a statement needs it. Each statement of a
 * {@link PooledConnection} passes through this client. One thread at a time uses it.
 */
final class LazyAutoCommitClient extends SharedSessionClient {
  private boolean justCommitted;
  private boolean owesAutoCommit;

  LazyAutoCommitClient(Configuration host, ClosableLock lock) throws SQLException {
    super(host, lock);
  }

  void committed() {
    justCommitted = true;
  }

  /** Returns true if the last statement was a commit. */
  boolean hasJustCommitted() {
    return justCommitted;
  }

  /** Sets whether auto-commit must be switched on before the next statement. */
  void oweAutoCommit(boolean owes) {
    owesAutoCommit = owes;
  }

  boolean owesAutoCommit() {
    return owesAutoCommit;
  }

  @Override
  boolean commitsNextStatement() {
    return owesAutoCommit || super.commitsNextStatement();
  }

  @Override
  public int sendQuery(ClientMessage message) throws SQLException {
    justCommitted = false;
    if (owesAutoCommit) {
      switchAutoCommitOn();
    }
    return super.sendQuery(RecoveryStatements.lockingIfQuery(message));
  }

  /** After a failure, the next statement tries again, because its user expects auto-commit. */
  private void switchAutoCommitOn() throws SQLException {
    owesAutoCommit = false;
    try {
      send("set autocommit=1");
    } catch (SQLException failure) {
      owesAutoCommit = true;
      throw failure;
    }
  }
}

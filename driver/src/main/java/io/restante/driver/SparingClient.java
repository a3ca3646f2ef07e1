package io.restante.driver;

import java.sql.SQLException;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.client.util.ClosableLock;
import org.mariadb.jdbc.message.ClientMessage;
import org.mariadb.jdbc.message.client.QueryPacket;

/**
 * The protocol of a {@link PooledConnection}, through which each statement passes. One thread at a
 * time uses it.
 */
final class SparingClient extends BatchClient {
  private boolean justCommitted;
  private boolean owesAutoCommit;

  SparingClient(Configuration host, ClosableLock lock) throws SQLException {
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
  public int sendQuery(ClientMessage message) throws SQLException {
    justCommitted = false;
    if (owesAutoCommit) {
      switchAutoCommitOn();
    }
    return super.sendQuery(message);
  }

  /** After a failure, the next statement tries again, because its user expects auto-commit. */
  private void switchAutoCommitOn() throws SQLException {
    owesAutoCommit = false;
    try {
      execute(new QueryPacket("set autocommit=1"), false);
    } catch (SQLException failure) {
      owesAutoCommit = true;
      throw failure;
    }
  }
}

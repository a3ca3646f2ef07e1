package io.restante.driver;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Connection;
import org.mariadb.jdbc.Driver;
import org.mariadb.jdbc.client.Context;
import org.mariadb.jdbc.client.util.ClosableLock;
import org.mariadb.jdbc.util.constants.ServerStatus;

/**
 * A connection that saves two round trips of each transaction. The server's pool switches
 * auto-commit on after each commit, and off again for the next transaction. This connection tells
 * the database only if a statement comes between the two. Its users see no difference.
 */
final class PooledConnection extends CommitCheckingConnection {
  private final SparingClient client;
  private final BulkStatements bulk;

  private PooledConnection(Configuration host, ClosableLock lock, SparingClient client) {
    super(host, lock, client);
    this.client = client;
    this.bulk = new BulkStatements(this, lock, client.getContext());
  }

  /**
   * The option {@code disablePipeline} asks for a connection that saves nothing. A node refuses
   * {@code transactionReplay}.
   */
  static Connection open(Configuration host) throws SQLException {
    if (host.transactionReplay()) {
      return Driver.connect(host);
    }
    ClosableLock lock = new ClosableLock();
    return host.disablePipeline()
        ? new CommitCheckingConnection(host, lock, new BatchClient(host, lock))
        : new PooledConnection(host, lock, new SparingClient(host, lock));
  }

  @Override
  public Context getContext() {
    return bulk.context();
  }

  @Override
  public PreparedStatement prepareInternal(
      String sql, int generatedKeys, int type, int concurrency, boolean onServer)
      throws SQLException {
    Optional<PreparedStatement> special =
        onServer && !isClosed()
            ? bulk.prepare(sql, generatedKeys, type, concurrency)
            : Optional.empty();
    return special.isPresent()
        ? special.get()
        : super.prepareInternal(sql, generatedKeys, type, concurrency, onServer);
  }

  @Override
  public void commit() throws SQLException {
    boolean open = (getContext().getServerStatus() & ServerStatus.IN_TRANSACTION) != 0;
    super.commit();
    if (open) {
      client.committed();
    }
  }

  @Override
  public boolean getAutoCommit() throws SQLException {
    return super.getAutoCommit() || client.owesAutoCommit();
  }

  /** Right after a commit, the session holds nothing that auto-commit would release. */
  @Override
  public void setAutoCommit(boolean on) throws SQLException {
    if (client.hasJustCommitted() && !super.getAutoCommit()) {
      client.oweAutoCommit(on);
    } else {
      super.setAutoCommit(on);
    }
  }
}

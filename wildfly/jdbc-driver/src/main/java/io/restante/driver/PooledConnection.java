package io.restante.driver;

import java.sql.CallableStatement;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicLong;
import javax.transaction.xa.XAResource;
import org.mariadb.jdbc.BasePreparedStatement;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Driver;
import org.mariadb.jdbc.client.Context;
import org.mariadb.jdbc.client.util.ClosableLock;
import org.mariadb.jdbc.util.constants.ServerStatus;

/**
 * A connection for the server's pool.
 *
 * <ul>
 *   <li>It commits no transaction that the server has rolled back: see {@link TransactionWatch}.
 *   <li>Its next user finds nothing that the last one has left in the session.
 *   <li>It saves two round trips of each transaction. The pool switches auto-commit on after each
 *       commit, and off again for the next transaction. This connection tells the database only if
 *       a statement comes between the two. Its users see no difference.
 * </ul>
 */
final class PooledConnection extends CommitCheckingConnection {
  /** A flag of the server's status, which Connector/J does not name. */
  private static final int IN_READ_ONLY_TRANSACTION = 1 << 13;

  private final Configuration host;
  private final LazyAutoCommitClient client;
  private final PreparedStatements statements;

  /** The pool keeps statements open, and a reset of the session ends their preparations. */
  private final Set<BasePreparedStatement> open = Collections.newSetFromMap(new WeakHashMap<>());

  /** What the pool has set. It assumes that a connection keeps both. */
  private boolean wantsAutoCommit = true;

  private Integer isolation;

  private PoolValidator member = new PoolValidator(new AtomicLong(), System::nanoTime);
  private CommitProbe probe;
  private volatile boolean ignoresCommits;

  private PooledConnection(Configuration host, ClosableLock lock, LazyAutoCommitClient client) {
    super(host, lock, client);
    this.host = host;
    this.client = client;
    this.statements = new PreparedStatements(this, lock, client);
  }

  /** A node refuses {@code transactionReplay}. */
  static Connection open(Configuration host) throws SQLException {
    if (host.transactionReplay()) {
      return Driver.connect(host);
    }
    ClosableLock lock = new ClosableLock();
    return new PooledConnection(host, lock, new LazyAutoCommitClient(host, lock));
  }

  void readSettings() throws SQLException {
    client.readSettings();
  }

  /** Notes that only Restante uses the connection. */
  void dedicate() throws SQLException {
    orClose(client::dedicate);
  }

  /** Joins the current generation of a pool's connections. */
  void join(AtomicLong generation, CommitProbe ofPool) {
    member = new PoolValidator(generation, System::nanoTime);
    probe = ofPool;
  }

  /** Leaves the commit of the open transaction to a {@link MarkedCommit}, or takes it back. */
  void ignoreCommits(boolean ignores) {
    ignoresCommits = ignores;
  }

  /** A transaction that is read-only cannot mark its commit, and has nothing to lose. */
  @Override
  public boolean isWrapperFor(Class<?> type) {
    return type == XAResource.class
        ? !isReadOnly() && !client.hasStatus(IN_READ_ONLY_TRANSACTION)
        : super.isWrapperFor(type);
  }

  /** Returns a new {@link MarkedCommit} for the type {@link XAResource}. */
  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    return type == XAResource.class ? type.cast(new MarkedCommit(this, probe)) : super.unwrap(type);
  }

  @Override
  public boolean isValid(int timeout) throws SQLException {
    return member.isValid(() -> super.isValid(timeout)) && !isClosed();
  }

  @Override
  public void close() throws SQLException {
    member.closed();
    super.close();
  }

  @Override
  public Context getContext() {
    return statements.context();
  }

  @Override
  public PreparedStatement prepareInternal(
      String sql, int generatedKeys, int type, int concurrency, boolean onServer)
      throws SQLException {
    if (isClosed()) {
      return super.prepareInternal(sql, generatedKeys, type, concurrency, onServer);
    }
    // The server would keep a large preparation for each number of keys.
    Optional<String> deletion = RecoveryStatements.deletionByKey(sql);
    return noted(
        onServer && deletion.isEmpty() && !sql.startsWith("/*client prepare*/")
            ? statements.prepare(sql, generatedKeys, type, concurrency)
            : statements.prepareOnClient(deletion.orElse(sql), generatedKeys, type, concurrency));
  }

  @Override
  public CallableStatement prepareCall(String sql, int type, int concurrency) throws SQLException {
    return noted(super.prepareCall(sql, type, concurrency));
  }

  @Override
  public void commit() throws SQLException {
    if (ignoresCommits) {
      return;
    }
    try {
      endIntactTransaction();
      boolean isOpen = client.hasStatus(ServerStatus.IN_TRANSACTION);
      super.commit();
      if (isOpen) {
        client.committed();
      }
    } catch (SQLException failure) {
      if (String.valueOf(failure.getSQLState()).startsWith("40")) {
        member.commitRefused();
      }
      throw failure;
    }
  }

  @Override
  public void rollback() throws SQLException {
    ignoresCommits = false;
    client.transaction().end();
    super.rollback();
  }

  @Override
  public boolean getAutoCommit() throws SQLException {
    return super.getAutoCommit() || client.owesAutoCommit();
  }

  /**
   * Right after a commit, the session holds nothing that auto-commit would release. The option
   * {@code disablePipeline} asks for a connection that saves nothing.
   */
  @Override
  public void setAutoCommit(boolean on) throws SQLException {
    if (client.hasJustCommitted() && !host.disablePipeline() && !super.getAutoCommit()) {
      client.oweAutoCommit(on);
    } else {
      if (on) {
        endIntactTransaction();
      }
      client.quietly(() -> super.setAutoCommit(on));
    }
    wantsAutoCommit = on;
  }

  @Override
  public void setTransactionIsolation(int level) throws SQLException {
    client.quietly(() -> super.setTransactionIsolation(level));
    isolation = level;
  }

  @Override
  public void setReadOnly(boolean readOnly) throws SQLException {
    client.quietly(() -> super.setReadOnly(readOnly));
  }

  /** Completes a cleaning that an open transaction has delayed. */
  @Override
  public void beginRequest() throws SQLException {
    member.taken();
    client.state().begin();
    if (client.state().isChanged() || client.state().limitsIdleTime()) {
      orClose(this::undoChanges);
    }
  }

  /** Cleans the session, because the pool takes the connection back. */
  @Override
  public void endRequest() throws SQLException {
    member.returned();
    orClose(this::clean);
  }

  /** The pool ignores a failure of these calls. So a session that cannot be cleaned is closed. */
  private void orClose(SharedSessionClient.Steps cleaning) throws SQLException {
    getLock().lock();
    try {
      if (!isClosed()) {
        cleaning.run();
      }
    } catch (SQLException | RuntimeException failure) {
      close();
      throw failure;
    } finally {
      getLock().unlock();
    }
  }

  private void clean() throws SQLException {
    if (client.getSocketTimeout() != host.socketTimeout()) {
      client.setSocketTimeout(host.socketTimeout());
    }
    client.resolveDoubt();
    // With auto-commit, only SQL begins a transaction. An error also leaves this status.
    if (client.transaction().isLost()
        || (super.getAutoCommit() && client.hasStatus(ServerStatus.IN_TRANSACTION))) {
      rollback();
    }
    // The pool decides whether an open transaction of JDBC commits.
    if (!client.transaction().isOpen()) {
      undoChanges();
    }
    client.goHome();
  }

  private void undoChanges() throws SQLException {
    if (client.state().isChanged()) {
      resetSession();
    } else if (client.state().limitsIdleTime()) {
      client.endIdleLimit();
    }
  }

  private void resetSession() throws SQLException {
    client.oweAutoCommit(false);
    client.resetSession();
    synchronized (open) {
      open.forEach(BasePreparedStatement::reset);
    }
    setAutoCommit(wantsAutoCommit);
    if (isolation != null) {
      setTransactionIsolation(isolation);
    }
    client.quietly(() -> client.setReadOnly(isReadOnly()));
  }

  /** Requires that a commit would store the whole transaction. */
  private void endIntactTransaction() throws SQLException {
    getLock().lock();
    try {
      client.resolveDoubt();
      if (client.transaction().needsCountersToCommit()) {
        client.readCounters();
      }
      client.transaction().admitCommit();
      client.transaction().end();
    } finally {
      getLock().unlock();
    }
  }

  private <S extends PreparedStatement> S noted(S statement) {
    synchronized (open) {
      open.add((BasePreparedStatement) statement);
    }
    return statement;
  }
}

package io.restante.driver;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.function.Supplier;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * The commit of one local transaction that decides for the XA resources beside it (ADR 93). The
 * transaction manager inserts a row into {@code xa_commit} through {@link #get}, and commits this
 * resource before the others. It takes each error but a rollback for a commit, so this class never
 * reports an unknown outcome.
 *
 * <p>The pool's own resource stays enlisted, and commits earlier. The connection ignores that
 * commit from {@link #start} on.
 */
final class MarkedCommit implements XAResource, Supplier<Connection> {
  private final PooledConnection connection;
  private final CommitProbe probe;

  /** The key of the row, in the encoding of the transaction manager. Null until the insert. */
  private volatile byte[] xid;

  MarkedCommit(PooledConnection connection, CommitProbe probe) {
    this.connection = connection;
    this.probe = probe;
  }

  /** Returns a connection for the insert of the row. Closing it has no effect. */
  @Override
  public Connection get() {
    return proxy(
        Connection.class,
        (method, arguments) ->
            switch (method.getName()) {
              case "close" -> null;
              case "prepareStatement" -> insert((String) arguments[0]);
              default -> method.invoke(connection, arguments);
            });
  }

  private PreparedStatement insert(String sql) throws SQLException {
    PreparedStatement insert = connection.prepareStatement(SqlText.RESTANTE_PREFIX + sql);
    return proxy(
        PreparedStatement.class,
        (method, arguments) -> {
          if (method.getName().equals("setBytes") && arguments[0].equals(1)) {
            xid = (byte[]) arguments[1];
          }
          return method.invoke(insert, arguments);
        });
  }

  /** Refuses to join another branch, because nothing would then commit this transaction. */
  @Override
  public void start(Xid branch, int flags) throws XAException {
    if (flags != TMNOFLAGS) {
      throw new XAException(XAException.XAER_PROTO);
    }
    connection.ignoreCommits(true);
  }

  @Override
  public void commit(Xid branch, boolean onePhase) throws XAException {
    if (xid == null) {
      rollback(branch);
      throw rolledBack(new SQLException("The server does not mark the commits of RestanteDS."));
    }
    try {
      connection.ignoreCommits(false);
      connection.commit();
    } catch (SQLException | RuntimeException failure) {
      // The pool does the same. The database then rolls back, which ends the wait of the probe.
      close();
      boolean isRefused =
          failure instanceof SQLException error
              && String.valueOf(error.getSQLState()).startsWith("40");
      if (isRefused || !probe.hasCommitted(xid)) {
        throw rolledBack(failure);
      }
    }
  }

  @Override
  public void rollback(Xid branch) {
    try {
      connection.rollback();
    } catch (SQLException failure) {
      close();
    }
  }

  private void close() {
    try {
      connection.close();
    } catch (SQLException | RuntimeException broken) {
      // The socket is closed all the same.
    }
  }

  private static XAException rolledBack(Exception cause) {
    XAException rollback = new XAException(XAException.XA_RBROLLBACK);
    rollback.initCause(cause);
    return rollback;
  }

  @Override
  public void end(Xid branch, int flags) {}

  @Override
  public int prepare(Xid branch) throws XAException {
    throw new XAException(XAException.XAER_PROTO);
  }

  @Override
  public void forget(Xid branch) {}

  @Override
  public Xid[] recover(int flags) {
    return new Xid[0];
  }

  @Override
  public boolean isSameRM(XAResource other) {
    return false;
  }

  @Override
  public int getTransactionTimeout() {
    return 0;
  }

  /** Accepts any timeout, because the transaction manager enforces it. */
  @Override
  public boolean setTransactionTimeout(int seconds) {
    return true;
  }

  private interface Call {
    Object run(Method method, Object[] arguments) throws Exception;
  }

  private static <T> T proxy(Class<T> type, Call call) {
    return type.cast(
        Proxy.newProxyInstance(
            MarkedCommit.class.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              try {
                return call.run(method, arguments);
              } catch (InvocationTargetException failure) {
                throw failure.getCause();
              }
            }));
  }
}

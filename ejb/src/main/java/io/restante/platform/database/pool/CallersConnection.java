package io.restante.platform.database.pool;

import io.restante.platform.server.ServerMember;
import jakarta.transaction.Status;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Lets Restante share the JDBC connection of an application's transaction. It marks Restante's
 * statements for the driver, and tracks whether the transaction may hold Restante's locks.
 */
public final class CallersConnection {
  /**
   * The driver runs a statement with this comment in the schema and with the variables of the
   * login, whatever the application has set.
   */
  private static final String STATEMENT_MARKER = "/* restante */ ";

  /** The connection of the driver behind the pool's handles. Null until the first one is taken. */
  private volatile Connection physical;

  private volatile boolean mayHaveLocks;

  CallersConnection() {}

  /** Notes that a session bean or a command of Restante runs in the transaction. */
  public void noteLocks() {
    mayHaveLocks = true;
  }

  /** Returns true if the transaction must not wait for a batch, which could wait for its locks. */
  public boolean mayHaveLocks() {
    return mayHaveLocks;
  }

  /**
   * Returns true if the transaction is known to be committed. WildFly reports {@code
   * STATUS_COMMITTED} also if the commit has failed with an unknown outcome. But its pool closes
   * the connection of each failed commit.
   *
   * @param status that of {@code afterCompletion}
   */
  public boolean isCommitted(int status) {
    Connection used = physical;
    try {
      return status == Status.STATUS_COMMITTED && (used == null || !used.isClosed());
    } catch (SQLException unknown) {
      return false;
    }
  }

  /** Returns a handle of the pool whose statements have the comment. */
  Connection share(Connection handle) throws SQLException {
    if (physical == null) {
      physical = underlying(handle);
    }
    return (Connection)
        Proxy.newProxyInstance(
            CallersConnection.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            (proxy, method, arguments) -> call(handle, method, arguments));
  }

  private Object call(Connection handle, Method method, Object[] arguments) throws Throwable {
    // The pool does not know a level that the application has set by SQL, but the driver does.
    if (method.getName().equals("getTransactionIsolation")) {
      return physical.getTransactionIsolation();
    }
    if (method.getName().equals("prepareStatement")) {
      arguments[0] = STATEMENT_MARKER + arguments[0];
    }
    try {
      return method.invoke(handle, arguments);
    } catch (InvocationTargetException failure) {
      throw failure.getCause();
    }
  }

  /** The EAR does not see the classes of the pool, and {@code unwrap} needs one of the driver. */
  static Connection underlying(Connection handle) throws SQLException {
    try {
      return (Connection) ServerMember.UNDERLYING_CONNECTION.call(handle);
    } catch (ReflectiveOperationException failure) {
      handle.close();
      throw failure.getCause() instanceof SQLException cause
          ? cause
          : new SQLException("RestanteDS is no pool of WildFly.", failure);
    }
  }
}

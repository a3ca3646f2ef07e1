package io.restante.test.compatibility;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/**
 * The connections of a node that dies after a number of writes. Then they are closed without a
 * commit, and each further call fails.
 */
final class DyingDataSource {
  private static final Pattern READ =
      Pattern.compile("\\s*(SELECT|SET|SHOW)\\b.*", Pattern.DOTALL | Pattern.CASE_INSENSITIVE);

  private final List<Connection> connections = new ArrayList<>();
  private int writesLeft;

  DyingDataSource(int writes) {
    writesLeft = writes;
  }

  /** An error, so that no code of the node handles it or tries again. */
  static final class Death extends Error {}

  DataSource around(DataSource real) {
    return proxy(DataSource.class, real, null);
  }

  /**
   * @param prepared the SQL, if the object is a prepared statement
   */
  private <T> T proxy(Class<T> type, Object real, String prepared) {
    return type.cast(
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> call(real, method, arguments, prepared)));
  }

  private Object call(Object real, Method method, Object[] arguments, String prepared)
      throws Throwable {
    requireAlive();
    Object result;
    try {
      result = method.invoke(real, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
    String sql = arguments != null && arguments[0] instanceof String text ? text : prepared;
    boolean writes =
        method.getName().equals("commit")
            || (method.getName().startsWith("execute") && !READ.matcher(sql).matches());
    if (writes && --writesLeft == 0) {
      for (Connection connection : connections) {
        connection.close();
      }
      requireAlive();
    }
    if (real instanceof DataSource && result instanceof Connection connection) {
      connections.add(connection);
      return proxy(Connection.class, connection, null);
    }
    return result instanceof Statement ? proxy(method.getReturnType(), result, sql) : result;
  }

  private void requireAlive() {
    if (writesLeft == 0) {
      throw new Death();
    }
  }
}

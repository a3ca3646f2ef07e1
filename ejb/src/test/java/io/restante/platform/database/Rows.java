package io.restante.platform.database;

import java.lang.reflect.Proxy;
import java.sql.ResultSet;

/** Rows for tests without a database. */
public final class Rows {
  private Rows() {}

  /** Returns a row with these columns. Only a column that is read as a long may be null. */
  public static ResultRow of(Object... columns) {
    boolean[] wasNull = {false};
    return new ResultRow(
        (ResultSet)
            Proxy.newProxyInstance(
                Rows.class.getClassLoader(),
                new Class<?>[] {ResultSet.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("wasNull")) {
                    return wasNull[0];
                  }
                  Object value = columns[(Integer) arguments[0] - 1];
                  wasNull[0] = value == null;
                  return wasNull[0] ? 0L : value;
                }));
  }
}

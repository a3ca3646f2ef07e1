package io.restante.platform.database.pool;

import io.restante.platform.database.WriteRefusal;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.regex.Pattern;

/**
 * Refuses Restante's writes on a connection because of a {@link WriteRefusal}. A read-only session
 * would also refuse those of an application that shares the connection.
 */
final class ReadOnlyConnection {
  private static final Pattern CHANGES_NO_ROW =
      Pattern.compile(
          "(?s)(?:SET STATEMENT .*? FOR\\s)?+[\\s(]*+(?:SELECT|WITH|SHOW|SET)\\b",
          Pattern.CASE_INSENSITIVE);

  private ReadOnlyConnection() {}

  /** Returns a handle that prepares only queries. Restante prepares each write of a request. */
  static Connection of(Connection handle, WriteRefusal refusal) {
    return (Connection)
        Proxy.newProxyInstance(
            ReadOnlyConnection.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            (proxy, method, arguments) -> {
              if (method.getName().equals("prepareStatement")
                  && !CHANGES_NO_ROW.matcher((String) arguments[0]).lookingAt()) {
                throw new WriteRefusal.RefusedException(refusal);
              }
              try {
                return method.invoke(handle, arguments);
              } catch (InvocationTargetException failure) {
                throw failure.getCause();
              }
            });
  }
}

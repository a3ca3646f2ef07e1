package io.restante.platform.database.migration;

import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.time.Deadline;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import javax.sql.DataSource;

/**
 * The datasource of migrations on Galera. Each {@code ALTER TABLE} waits for a pause of all
 * transactions, as it does on one server.
 *
 * <p>Galera would abort the open transactions instead, and does not always tell their clients. The
 * driver of a released node then answers writes that are not stored (ADR 60). So the session first
 * locks all tables of the schema, which is an ordinary wait. A {@code CREATE TABLE} aborts nothing.
 * If the node dies, the server releases the locks.
 */
final class PausingDataSource {
  private static final Pattern ALTER = Pattern.compile("(?im)^\\s*ALTER\\s+TABLE\\b");

  /** A transaction that needs two of the tables can make the attempt a deadlock. */
  private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(1);

  /**
   * Flyway has locked the rows of its own table, on another connection. And a transaction that has
   * written its decision waits for a batch, which would wait for this session.
   */
  private static final String TABLES =
      """
      SELECT TABLE_NAME FROM information_schema.TABLES
      WHERE TABLE_SCHEMA = DATABASE() AND TABLE_TYPE = 'BASE TABLE'

          AND TABLE_NAME NOT IN ('flyway_schema_history', 'restante_decision')
      """;

  private PausingDataSource() {}

  static DataSource of(DataSource plain) {
    return wrapped(DataSource.class, plain);
  }

  private static <T> T wrapped(Class<T> type, Object plain) {
    return type.cast(
        Proxy.newProxyInstance(
            PausingDataSource.class.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> call(plain, method, arguments)));
  }

  private static Object call(Object plain, Method method, Object[] arguments) throws Throwable {
    if (plain instanceof Statement statement
        && method.getName().equals("execute")
        && ALTER.matcher((String) arguments[0]).find()) {
      return inAPause(statement, (String) arguments[0]);
    }
    try {
      Object result = method.invoke(plain, arguments);
      Class<?> type = method.getReturnType();
      return type == Connection.class || type == Statement.class ? wrapped(type, result) : result;
    } catch (InvocationTargetException failure) {
      throw failure.getCause();
    }
  }

  private static boolean inAPause(Statement change, String sql) throws SQLException {
    try (Statement locks = change.getConnection().createStatement()) {
      lockAllTables(locks);
      try {
        return change.execute(sql);
      } finally {
        locks.execute("UNLOCK TABLES");
      }
    }
  }

  private static void lockAllTables(Statement statement) throws SQLException {
    StringJoiner lock = new StringJoiner(", ", "LOCK TABLES ", "");
    try (ResultSet tables = statement.executeQuery(TABLES)) {
      while (tables.next()) {
        lock.add("`" + tables.getString(1).replace("`", "``") + "` WRITE");
      }
    }
    Deadline deadline = Deadline.in(RETRY_TIMEOUT);
    while (true) {
      try {
        statement.execute(lock.toString());
        return;
      } catch (SQLException failure) {
        if (!DatabaseErrors.isDeadlock(failure) || deadline.isOver()) {
          throw failure;
        }
        statement.execute("ROLLBACK");
      }
    }
  }
}

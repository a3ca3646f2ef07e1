package io.restante.platform.database.migration;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;

/** Configures Flyway for a database. {@code restantectl schema} has the same rules in SQL. */
final class FlywaySettings {

  private static final String CREATE = "CREATE SEQUENCE IF NOT EXISTS ";
  private static final String SEQUENCE = "topic_transaction";
  private static final String ENGINE = " ENGINE";

  private FlywaySettings() {}

  static FluentConfiguration of(DataSource dataSource) throws SQLException {
    DataSource limited = withLockTimeout(dataSource);
    FluentConfiguration flyway =
        Flyway.configure(FlywaySettings.class.getClassLoader()).locations("classpath:db/migration");
    return isGalera(dataSource)
        ? withUncachedSequence(flyway).dataSource(PausingDataSource.of(limited))
        : flyway.dataSource(limited);
  }

  /**
   * While a statement waits for a dump or a long transaction, all requests for its table wait
   * behind it. So the deployment fails after a minute and can be repeated. Flyway opens several
   * connections, and each needs the limit.
   */
  private static DataSource withLockTimeout(DataSource plain) {
    InvocationHandler handler =
        (_, method, arguments) -> {
          try {
            Object result = method.invoke(plain, arguments);
            return result instanceof Connection opened ? withLockTimeout(opened) : result;
          } catch (InvocationTargetException failure) {
            throw failure.getCause();
          }
        };
    return (DataSource)
        Proxy.newProxyInstance(
            FlywaySettings.class.getClassLoader(), new Class<?>[] {DataSource.class}, handler);
  }

  private static Connection withLockTimeout(Connection opened) throws SQLException {
    try (Statement statement = opened.createStatement()) {
      statement.execute("SET lock_wait_timeout = 60");
      return opened;
    } catch (SQLException failure) {
      opened.close();
      throw failure;
    }
  }

  /**
   * Galera refuses the cached sequence of the released V010. The words of that statement serve as a
   * placeholder, because Flyway takes the checksum before it replaces placeholders.
   */
  private static FluentConfiguration withUncachedSequence(FluentConfiguration flyway) {
    return flyway
        .placeholderPrefix(CREATE)
        .placeholderSuffix(ENGINE)
        .placeholders(Map.of(SEQUENCE, CREATE + SEQUENCE + " NOCACHE" + ENGINE));
  }

  /** A server that was built without Galera does not know the variable. */
  private static boolean isGalera(DataSource dataSource) throws SQLException {
    try (Connection connection = dataSource.getConnection();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("SHOW GLOBAL VARIABLES LIKE 'wsrep_on'")) {
      return row.next() && row.getString(2).equals("ON");
    }
  }
}

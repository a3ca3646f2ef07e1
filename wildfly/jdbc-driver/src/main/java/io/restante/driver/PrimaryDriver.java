package io.restante.driver;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLNonTransientConnectionException;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;
import org.mariadb.jdbc.Configuration;

/**
 * Connects to the primary among the hosts of a URL. Accepts the URLs and options of MariaDB
 * Connector/J.
 *
 * <p>A connection keeps its one session. Connector/J's failover modes would replace a broken
 * session in place. The new one would lack the transaction and the locks, and the pool would not
 * notice.
 *
 * <p>The URL {@code jdbc:mariadb:same-as:NAME} stands for the URL, the login and the options of the
 * last connection with the option {@code poolName=NAME}. So a second pool cannot reach another
 * database than the first one, however an administrator has configured that. That pool is
 * Restante's own, and its sessions get the variables that Restante requires.
 */
public final class PrimaryDriver implements Driver {

  private static final String SAME_AS = "jdbc:mariadb:same-as:";

  /** The hosts by the option {@code poolName}. Each pool has its own object of this class. */
  private static final Map<String, PrimaryLocator> POOLS = new ConcurrentHashMap<>();

  private final Driver mariaDb = new org.mariadb.jdbc.Driver();

  private final Map<Target, PrimaryLocator> hosts = new ConcurrentHashMap<>();

  /** See {@link PoolValidator}. */
  private final AtomicLong generation = new AtomicLong();

  /** A pool has one target, unless its password changes. */
  private record Target(String url, Map<Object, Object> properties) {}

  @Override
  public Connection connect(String url, Properties properties) throws SQLException {
    if (url != null && url.startsWith(SAME_AS)) {
      Connection connection = connect(ofPool(url.substring(SAME_AS.length())));
      if (connection instanceof PooledConnection pooled) {
        pooled.dedicate();
      }
      return connection;
    }
    Configuration configuration = Configuration.parse(url, properties);
    if (configuration == null) {
      return null;
    }
    PrimaryLocator all =
        hosts.computeIfAbsent(
            new Target(url, properties == null ? Map.of() : Map.copyOf(properties)),
            target -> new PrimaryLocator(configuration));
    if (configuration.poolName() != null) {
      POOLS.put(configuration.poolName(), all);
    }
    return connect(all);
  }

  private static PrimaryLocator ofPool(String name) throws SQLException {
    PrimaryLocator all = POOLS.get(name);
    if (all == null) {
      throw new SQLNonTransientConnectionException(
          "No datasource with the driver restante and the property poolName=%s has connected yet."
              .formatted(name),
          "08000");
    }
    return all;
  }

  private Connection connect(PrimaryLocator locator) throws SQLException {
    Connection connection = locator.open();
    if (connection instanceof PooledConnection pooled) {
      pooled.join(generation, new CommitProbe(locator::open));
    }
    return connection;
  }

  @Override
  public boolean acceptsURL(String url) throws SQLException {
    return mariaDb.acceptsURL(url);
  }

  @Override
  public DriverPropertyInfo[] getPropertyInfo(String url, Properties properties)
      throws SQLException {
    return mariaDb.getPropertyInfo(url, properties);
  }

  @Override
  public int getMajorVersion() {
    return mariaDb.getMajorVersion();
  }

  @Override
  public int getMinorVersion() {
    return mariaDb.getMinorVersion();
  }

  @Override
  public boolean jdbcCompliant() {
    return mariaDb.jdbcCompliant();
  }

  @Override
  public Logger getParentLogger() throws SQLFeatureNotSupportedException {
    return mariaDb.getParentLogger();
  }
}

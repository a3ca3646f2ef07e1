package io.restante.driver;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverPropertyInfo;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLNonTransientConnectionException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Logger;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.export.HaMode;

/**
 * Connects to the first host of a URL that takes writes. Accepts the URLs and options of MariaDB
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

  private static final System.Logger LOG = System.getLogger(PrimaryDriver.class.getName());

  /** MariaDB's number for a write to a read-only server. */
  private static final int READ_ONLY = 1290;

  private static final String SAME_AS = "jdbc:mariadb:same-as:";

  /** The hosts by the option {@code poolName}. Each pool has its own object of this class. */
  private static final Map<String, List<DatabaseHost>> POOLS = new ConcurrentHashMap<>();

  /** The server of the last connection to some hosts. */
  private static final Map<List<DatabaseHost>, String> SERVERS =
      Collections.synchronizedMap(new WeakHashMap<>());

  private final Driver mariaDb = new org.mariadb.jdbc.Driver();

  private final Map<Target, List<DatabaseHost>> hosts = new ConcurrentHashMap<>();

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
    List<DatabaseHost> all =
        hosts.computeIfAbsent(
            new Target(url, properties == null ? Map.of() : Map.copyOf(properties)),
            target -> hostsOf(configuration));
    if (configuration.poolName() != null) {
      POOLS.put(configuration.poolName(), all);
    }
    return connect(all);
  }

  private static List<DatabaseHost> ofPool(String name) throws SQLException {
    List<DatabaseHost> all = POOLS.get(name);
    if (all == null) {
      throw new SQLNonTransientConnectionException(
          "No datasource with the driver restante and the property poolName=%s has connected yet."
              .formatted(name),
          "08000");
    }
    return all;
  }

  private Connection connect(List<DatabaseHost> all) throws SQLException {
    // A single host also serves while it is read-only, because it is no replica of another.
    DatabaseHost.Login login = all.size() == 1 ? all.get(0).open() : primary(inOrderOfTrial(all));
    if (!login.server().equals(SERVERS.put(all, login.server()))) {
      LOG.log(Level.INFO, "New connections go to the database server " + login.server() + ".");
    }
    if (login.connection() instanceof PooledConnection pooled) {
      pooled.join(generation, new CommitProbe(() -> connect(all)));
    }
    return login.connection();
  }

  /** Leaves out the hosts that a URL names as replicas. */
  private static List<DatabaseHost> hostsOf(Configuration all) {
    return all.addresses().stream()
        .filter(address -> address.primary)
        .map(
            address ->
                new DatabaseHost(all.toBuilder().haMode(HaMode.NONE).addresses(address).build()))
        .toList();
  }

  /** Returns the hosts in the order of the URL, but those that have just failed come last. */
  static List<DatabaseHost> inOrderOfTrial(List<DatabaseHost> all) {
    List<DatabaseHost> candidates = new ArrayList<>();
    List<DatabaseHost> failed = new ArrayList<>();
    all.forEach(host -> (host.hasJustFailed() ? failed : candidates).add(host));
    candidates.addAll(failed);
    return candidates;
  }

  /** If no host serves, the error names the failure of each, and has the number of the last. */
  private static DatabaseHost.Login primary(List<DatabaseHost> candidates) throws SQLException {
    StringBuilder message = new StringBuilder("No host of the URL takes writes.");
    int number = 0;
    for (DatabaseHost host : candidates) {
      String why;
      try {
        DatabaseHost.Login login = host.open();
        if (login.takesWrites()) {
          return login;
        }
        login.connection().close();
        why = "it is read-only";
        number = READ_ONLY;
      } catch (SQLException e) {
        why = reason(e);
        number = e.getErrorCode();
      }
      message.append(" %s: %s.".formatted(host.address(), why));
    }
    throw new SQLNonTransientConnectionException(message.toString(), "08000", number);
  }

  /** Connector/J reports a failed check of a new connection only in the cause. */
  private static String reason(SQLException failure) {
    return failure.getCause() instanceof SQLException cause
        ? reason(cause)
        : Objects.toString(failure.getMessage(), failure.toString())
            .replaceAll("^\\(conn=\\d+\\) |\\.$", "");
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

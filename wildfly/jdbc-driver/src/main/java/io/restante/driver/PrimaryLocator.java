package io.restante.driver;

import io.restante.driver.DatabaseHost.Login;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.export.HaMode;

/**
 * Opens the connections of one URL, all to the same server. Writes on a second server would escape
 * the row locks, and would be lost when the node returns to the first.
 *
 * <p>MariaDB's defaults let each server take writes: a replica, a former primary after its restart,
 * and all servers of a Galera cluster. So the primary is the only host that takes writes and is no
 * replica. It stays the primary until a connection to it fails, or it loses this role. Then all
 * hosts are asked again.
 */
final class PrimaryLocator {
  // The category is released, so it differs from the name of the class.
  private static final System.Logger LOG = System.getLogger(PrimaryDriver.class.getName());

  /** MariaDB's number for a write to a read-only server. */
  private static final int READ_ONLY = 1290;

  /** With one probe, a connection of another client could hide the rotation of two servers. */
  private static final int PROBES = 3;

  private final List<DatabaseHost> hosts;
  private final AtomicReference<DatabaseHost> primary = new AtomicReference<>();

  /** The server of the last connection. */
  private final AtomicReference<String> server = new AtomicReference<>();

  /** The run of the Galera server that all probes have reached, or null. */
  private volatile String writer;

  /** Leaves out the hosts that the URL names as replicas. */
  PrimaryLocator(Configuration url) {
    hosts =
        url.addresses().stream()
            .filter(address -> address.primary)
            .map(address -> url.toBuilder().haMode(HaMode.NONE).addresses(address).build())
            .map(DatabaseHost::new)
            .toList();
  }

  private record Candidate(DatabaseHost host, Login login) {}

  /** Opens a connection. The caller must close it. */
  Connection open() throws SQLException {
    // A single host also serves while it is read-only, because the URL has no other.
    Candidate found =
        hosts.size() == 1 ? new Candidate(hosts.get(0), hosts.get(0).open()) : findPrimary();
    Login login = found.login();
    if (login.isClustered() && !login.run().equals(writer)) {
      requireOneWriter(found);
    }
    if (!login.server().equals(server.getAndSet(login.server()))) {
      LOG.log(Level.INFO, "New connections go to the database server " + login.server() + ".");
    }
    return login.connection();
  }

  private Candidate findPrimary() throws SQLException {
    Search search = new Search();
    DatabaseHost known = primary.get();
    if (known != null) {
      Optional<Candidate> same = search.ask(known);
      if (same.isPresent()) {
        return same.get();
      }
      primary.compareAndSet(known, null);
    }
    List<Candidate> writable = new ArrayList<>();
    for (DatabaseHost host : hosts) {
      if (!host.equals(known)) {
        search.ask(host).ifPresent(writable::add);
      }
    }
    if (writable.isEmpty()) {
      throw search.failure();
    }
    Candidate found = onlyServerOf(writable);
    primary.set(found.host());
    return found;
  }

  /** Closes all other connections. Two hosts may be two proxies of the same server. */
  private static Candidate onlyServerOf(List<Candidate> writable) throws SQLException {
    Candidate first = writable.get(0);
    for (Candidate other : writable.subList(1, writable.size())) {
      other.login().connection().close();
    }
    if (writable.stream().allMatch(other -> other.login().run().equals(first.login().run()))) {
      return first;
    }
    first.login().connection().close();
    throw refusal(
        "Several hosts of the URL take writes: %s. Set read_only=ON on all but the primary, also in their configuration files."
            .formatted(writable.stream().map(other -> other.host().address()).toList()),
        0);
  }

  /**
   * Tells a failover from a proxy that balances: after a failover, further connections reach the
   * same server. Closes the connection if they do not.
   */
  private void requireOneWriter(Candidate found) throws SQLException {
    writer = null;
    try {
      for (int i = 0; i < PROBES; i++) {
        Login probe = found.host().open();
        probe.connection().close();
        if (!probe.run().equals(found.login().run())) {
          throw refusal(
              "%s leads to several servers of a Galera cluster: %s and %s. Row locks do not reach across them. Let the proxy send all connections to one server, as the page \"High availability\" shows."
                  .formatted(found.host().address(), found.login().server(), probe.server()),
              0);
        }
      }
    } catch (SQLException e) {
      found.login().connection().close();
      throw e;
    }
    writer = found.login().run();
  }

  private static SQLException refusal(String message, int number) {
    return new SQLNonTransientConnectionException(message, "08000", number);
  }

  /** Asks hosts for one connection, and notes why they do not serve. */
  private static final class Search {
    private final StringBuilder message = new StringBuilder("No host of the URL takes writes.");
    private int number;

    Optional<Candidate> ask(DatabaseHost host) {
      String why;
      try {
        Login login = host.open();
        if (login.takesWrites() && !login.isReplica()) {
          return Optional.of(new Candidate(host, login));
        }
        login.connection().close();
        why =
            login.takesWrites()
                ? "it is a replica. If it is to be the primary, run STOP SLAVE and RESET SLAVE ALL there"
                : "it is read-only";
        number = READ_ONLY;
      } catch (SQLException e) {
        why = reason(e);
        number = e.getErrorCode();
      }
      message.append(" %s: %s.".formatted(host.address(), why));
      return Optional.empty();
    }

    /** Names the failure of each host, and has the number of the last. */
    SQLException failure() {
      return refusal(message.toString(), number);
    }

    /** Connector/J reports a failed check of a new connection only in the cause. */
    private static String reason(SQLException failure) {
      return failure.getCause() instanceof SQLException cause
          ? reason(cause)
          : Objects.toString(failure.getMessage(), failure.toString())
              .replaceAll("^\\(conn=\\d+\\) |\\.$", "");
    }
  }
}

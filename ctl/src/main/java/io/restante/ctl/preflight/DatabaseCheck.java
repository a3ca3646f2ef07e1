package io.restante.ctl.preflight;

import io.restante.client.database.Sql;
import io.restante.ctl.terminal.Failure;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import javax.net.ssl.SSLException;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Driver;
import org.mariadb.jdbc.HostAddress;
import org.mariadb.jdbc.export.HaMode;

/** Connects to each host of the URL, and checks the first one that takes writes. */
public final class DatabaseCheck {
  private static final String CHECK = "database";

  private final Variables variables;
  private final Findings findings;
  private final Duration timeout;

  public DatabaseCheck(Variables variables, Findings findings, Duration timeout) {
    this.variables = variables;
    this.findings = findings;
    this.timeout = timeout;
  }

  public void run() {
    // The driver would print each error a second time.
    System.setProperty("mariadb.logging.disable", "true");
    Configuration all = parse();
    if (all == null) {
      findings.fail(
          CHECK,
          "RESTANTE_DB_URL must have the form jdbc:mariadb://host:3306/database?name=value.");
      return;
    }
    if (all.transactionReplay() || all.initSql() != null) {
      findings.fail(CHECK, "Remove transactionReplay and initSql from RESTANTE_DB_URL.");
    }
    List<HostAddress> hosts = all.addresses().stream().filter(host -> host.primary).toList();
    Set<String> writers = new HashSet<>();
    for (HostAddress host : hosts) {
      Configuration one =
          all.toBuilder()
              .haMode(HaMode.NONE)
              .addresses(host)
              .connectTimeout((int) timeout.toMillis())
              .socketTimeout((int) timeout.toMillis())
              .build();
      visit(one, writers.isEmpty(), hosts.size() > 1).ifPresent(writers::add);
    }
    if (writers.isEmpty() && hosts.size() != 1) {
      findings.fail(CHECK, "No host of RESTANTE_DB_URL takes writes.");
    } else if (writers.size() > 1) {
      findings.fail(CHECK, writers.size() + " hosts take writes. Set read_only=ON on all but one.");
    }
  }

  /** Returns null for a malformed URL. The message of the driver could quote a password. */
  private Configuration parse() {
    Properties account = new Properties();
    account.setProperty("user", variables.get("RESTANTE_DB_USER", "restante"));
    account.setProperty("password", variables.get("RESTANTE_DB_PASSWORD", ""));
    String url = variables.get("RESTANTE_DB_URL", "jdbc:mariadb://127.0.0.1:3306/restante");
    try {
      Configuration parsed = Configuration.parse(url, account);
      return parsed == null || parsed.database() == null ? null : parsed;
    } catch (SQLException | IllegalArgumentException malformed) {
      return null;
    }
  }

  /** Returns the identity of the host's server, if a node would write to it. */
  private Optional<String> visit(Configuration one, boolean inspect, boolean hasOthers) {
    HostAddress address = one.addresses().get(0);
    String host = address.host == null ? "the local socket" : address.host + ':' + address.port;
    try (Connection connection = Driver.connect(one)) {
      DatabaseSettings settings = new DatabaseSettings(connection, variables, findings);
      boolean writes = !settings.isReadOnly();
      if (writes && hasOthers && settings.isReplica()) {
        findings.warn(CHECK, host + " is a replica, so no node uses it. Set read_only=ON there.");
        return Optional.empty();
      }
      findings.require(
          writes || hasOthers,
          CHECK,
          "%s accepts the user %s, and %s."
              .formatted(host, one.user(), writes ? "takes writes" : "is read-only"),
          "Name the primary in RESTANTE_DB_URL.");
      if (writes && inspect) {
        settings.check(one.database());
      }
      return writes ? Optional.of(settings.identity()) : Optional.empty();
    } catch (SQLException e) {
      if (hasOthers && !refusesSessionTracking(e)) {
        findings.warn(CHECK, cause(e, one, host));
      } else {
        findings.fail(CHECK, cause(e, one, host));
      }
      return Optional.empty();
    }
  }

  /** Returns the host of an anonymous account that hides the user. It has no password. */
  private static Optional<String> anonymousAccount(Configuration one) {
    try (Connection connection =
        Driver.connect(one.toBuilder().password(null).database(null).build())) {
      return new Sql(connection)
          .list("SELECT CURRENT_USER()", row -> row.getString(1)).stream()
              .filter(account -> account.startsWith("@"))
              .map(account -> account.substring(1))
              .findFirst();
    } catch (SQLException noSuchAccount) {
      return Optional.empty();
    }
  }

  /**
   * With {@code EMPTY_STRING_IS_NULL}, Connector/J's first statement sets this variable to NULL.
   */
  private static boolean refusesSessionTracking(SQLException e) {
    return String.valueOf(e.getMessage()).contains("'session_track_system_variables'");
  }

  private String cause(SQLException e, Configuration one, String host) {
    String message = Failure.reason(e).replaceFirst("^\\(conn=-?\\d+\\) ", "");
    Throwable root = e;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    if (e.getErrorCode() == 1045 || e.getErrorCode() == 1698) {
      Optional<String> anonymous = anonymousAccount(one);
      if (anonymous.isPresent()) {
        return ("%s takes the user %s for its anonymous account, whose host is more specific. Remove that account:"
                + " DROP USER ''@'%s';")
            .formatted(host, one.user(), anonymous.get());
      }
      return variables.has("RESTANTE_DB_PASSWORD")
          ? ("%s refuses the user or the password. Check RESTANTE_DB_USER and"
                  + " RESTANTE_DB_PASSWORD, and whether the user needs TLS. It says: %s")
              .formatted(host, message)
          : host + " needs a password. Set RESTANTE_DB_PASSWORD.";
    }
    if (e.getErrorCode() == 1044 || e.getErrorCode() == 1049) {
      return ("The database %s does not exist on %s, or the user %s has no"
              + " rights on it. Create it, and grant them.")
          .formatted(one.database(), host, one.user());
    }
    if (refusesSessionTracking(e)) {
      return host
          + " has a sql_mode with which the JDBC driver cannot connect. Remove EMPTY_STRING_IS_NULL"
          + " from it, with SET GLOBAL and in MariaDB's configuration file.";
    }
    if (root instanceof UnknownHostException) {
      return "The name of " + host + " is unknown. Check RESTANTE_DB_URL and DNS.";
    }
    if (root instanceof ConnectException) {
      return host + " accepts no connection. Check that MariaDB runs, and its bind-address.";
    }
    if (root instanceof SocketTimeoutException) {
      return host + " has not answered in time. Check the port and the firewall.";
    }
    if (root instanceof SSLException || message.matches("(?is).*(ssl|tls|certificate|secure).*")) {
      return ("TLS with %s has failed. Check sslMode and serverSslCert"
              + " in RESTANTE_DB_URL. The cause is: %s")
          .formatted(host, message);
    }
    return host + " cannot be used: " + message;
  }
}

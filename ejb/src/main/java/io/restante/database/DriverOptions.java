package io.restante.database;

import io.restante.config.ConfigurationException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Pattern;

/** Refuses the options of MariaDB Connector/J with which an answered write can be lost. */
public final class DriverOptions {
  private static final String SETTING = "RESTANTE_DB_URL";
  private static final Pattern REPLAYS = Pattern.compile("[?&]transactionReplay=true(&|$)");
  private static final Pattern READ_COMMITTED =
      Pattern.compile("[?&]transactionIsolation=READ.COMMITTED(&|$)");

  /** A URL with a mode, such as {@code jdbc:mariadb:sequential://}. */
  private static final Pattern RECONNECTS = Pattern.compile("^jdbc:\\w+:([\\w-]+)://");

  private DriverOptions() {}

  /**
   * Checks the options that apply to a connection. The errors do not repeat the URL, because it may
   * have secrets.
   *
   * @throws ConfigurationException if an option is not safe
   */
  public static void requireSafe(Connection connection) throws SQLException {
    // The driver builds this URL from all options, also from the properties of the datasource.
    String url = connection.getMetaData().getURL();
    if (REPLAYS.matcher(url).find()) {
      throw new ConfigurationException(
          SETTING,
          "(a URL with transactionReplay)",
          "a URL without it. The driver would repeat writes whose locks are gone");
    }
    if (RECONNECTS.matcher(url).find() && !READ_COMMITTED.matcher(url).find()) {
      throw new ConfigurationException(
          SETTING,
          "(a failover URL without transactionIsolation=READ-COMMITTED)",
          "a datasource with this property. Run configure.sh apply, and remove another"
              + " transactionIsolation from the URL");
    }
  }
}

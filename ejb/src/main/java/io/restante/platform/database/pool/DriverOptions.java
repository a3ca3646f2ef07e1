package io.restante.platform.database.pool;

import io.restante.platform.config.ConfigurationException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Pattern;

/** Refuses the options of MariaDB Connector/J with which an answered write can be lost. */
public final class DriverOptions {
  private static final String SETTING = "RESTANTE_DB_URL";
  private static final Pattern REPLAYS = Pattern.compile("[?&]transactionReplay=true(&|$)");

  /**
   * A URL with a mode, such as {@code jdbc:mariadb:sequential://}. A connection of the driver
   * {@code restante} has none, whatever the URL of the datasource says.
   */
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
    if (RECONNECTS.matcher(url).find()) {
      throw new ConfigurationException(
          SETTING,
          "(a failover URL with the driver mariadb)",
          "a datasource with the driver restante, whose connections keep their session. Run"
              + " configure.sh apply");
    }
  }
}

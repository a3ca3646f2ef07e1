package io.restante.platform.database.pool;

import io.restante.platform.config.ConfigurationException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Pattern;
import javax.transaction.xa.XAResource;

/**
 * Refuses the drivers and the options of MariaDB Connector/J with which an answered write can be
 * lost.
 */
public final class DriverOptions {
  private static final String SETTING = "RESTANTE_DB_URL";
  private static final Pattern REPLAYS = Pattern.compile("[?&]transactionReplay=true(&|$)");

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
    // Connector/J itself would replace a broken session, and an earlier driver has no MarkedCommit.
    if (!connection.isWrapperFor(XAResource.class)) {
      throw new ConfigurationException(
          "driver-name of RestanteDS",
          "(another or an earlier driver)",
          "the driver restante of this release. Run configure.sh apply, and restart the server");
    }
  }
}

package io.restante.platform.database.migration;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import org.jboss.logging.Logger;

/**
 * A lock of the database server, which a node has while it changes the schema. The server releases
 * it when the connection ends, so also if the node dies. The name contains a hash of the database's
 * name, because locks are shared by all databases of the server.
 */
final class MigrationLock {
  private static final Logger LOG = Logger.getLogger("io.restante.database.MigrationLock");
  private static final String NAME = "CONCAT('restante migration ', MD5(DATABASE()))";
  private static final int ATTEMPT_TIMEOUT_SECONDS = 10;
  private static final int MAX_ATTEMPTS = 360;

  private final Connection connection;

  private MigrationLock(Connection connection) {
    this.connection = connection;
  }

  /** Takes the lock. Waits for up to an hour while another node has it. */
  static MigrationLock take(Connection connection) throws SQLException {
    for (int i = 0; i < MAX_ATTEMPTS; i++) {
      if (isTrue(connection, "SELECT GET_LOCK(" + NAME + ", " + ATTEMPT_TIMEOUT_SECONDS + ")")) {
        return new MigrationLock(connection);
      }
      LOG.info("Another node is changing the schema. This node waits for it.");
    }
    throw new IllegalStateException(
        "Another node has been changing the schema for an hour. Look at its log.");
  }

  void release() throws SQLException {
    isTrue(connection, "SELECT RELEASE_LOCK(" + NAME + ")");
  }

  private static boolean isTrue(Connection connection, String query) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(query);
        ResultSet row = statement.executeQuery()) {
      return row.next() && row.getBoolean(1);
    }
  }
}

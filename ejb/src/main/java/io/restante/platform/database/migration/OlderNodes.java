package io.restante.platform.database.migration;

import io.restante.platform.database.SqlResource;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/** Finds the running nodes that are older than release 8. Needs the table {@code node}. */
final class OlderNodes {
  private static final String QUERY = SqlResource.read("older-nodes.sql");

  private OlderNodes() {}

  /** Throws {@link OlderNodesException} if there is one. */
  static void refuse(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet names = statement.executeQuery(QUERY)) {
      if (names.next() && names.getString(1) != null) {
        throw new OlderNodesException(names.getString(1));
      }
    }
  }
}

package io.restante.platform.database.migration;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationState;
import org.jboss.logging.Logger;

/**
 * Finds and undoes what the Flyway of an application has done to Restante's history. Without a
 * schema of its own, that Flyway takes this table for its own. Its {@code repair()} gives
 * Restante's first rows the descriptions and checksums of its own migrations, and marks the others
 * as deleted. Its {@code migrate()} adds rows.
 */
public record MigrationHistory(Flyway flyway) {
  private static final Logger LOG =
      Logger.getLogger("io.restante.database.migration.MigrationHistory");

  private static final String FOREIGN =
      "type = 'DELETE' OR type = 'SQL' AND script NOT REGEXP '^V[0-9]{3}__'" + " OR type = 'JDBC'";

  /** Fails if the history has such changes, and they keep this build from starting. */
  public void requireOwn() {
    List<MigrationInfo> all = Arrays.asList(flyway.info().all());
    boolean hasForeignRow = all.stream().anyMatch(MigrationHistory::isForeign);
    for (MigrationInfo migration : all) {
      if (migration.getState() == MigrationState.DELETED
          || isRewritten(migration)
          || (hasForeignRow && isInTheWay(migration))) {
        throw new IllegalStateException(
            "The Flyway of an application has changed Restante's table flyway_schema_history, for example by repair(). Nothing was changed. Give that Flyway its own schema, and start one node with restante.db.repair-history=true.");
      }
    }
  }

  /**
   * Removes the foreign rows, and gives the rewritten ones their values back. The caller holds the
   * lock of migrations. After a crash, the next repair continues.
   */
  public void repair(Connection connection) throws SQLException {
    if (flyway.info().applied().length == 0) {
      return;
    }
    for (String row : foreignRows(connection)) {
      LOG.warnf("The repair removes this row from flyway_schema_history: %s", row);
    }
    try (Statement statement = connection.createStatement()) {
      statement.executeUpdate("DELETE FROM flyway_schema_history WHERE " + FOREIGN);
    }
    try (PreparedStatement update =
        connection.prepareStatement(
            "UPDATE flyway_schema_history SET description = ?, checksum = ?"
                + " WHERE installed_rank = ?")) {
      for (MigrationInfo migration : flyway.info().all()) {
        if (isRewritten(migration)) {
          LOG.warnf("The repair restores the row of %s.", migration.getScript());
          update.setString(1, descriptionOfScript(migration));
          update.setInt(2, migration.getResolvedChecksum());
          update.setInt(3, migration.getInstalledRank());
          update.executeUpdate();
        }
      }
    }
  }

  private static List<String> foreignRows(Connection connection) throws SQLException {
    List<String> rows = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet row =
            statement.executeQuery(
                "SELECT CONCAT_WS(' ', type, script, checksum) FROM flyway_schema_history WHERE "
                    + FOREIGN)) {
      while (row.next()) {
        rows.add(row.getString(1));
      }
    }
    return rows;
  }

  private static boolean isForeign(MigrationInfo migration) {
    return migration.isApplied()
        && !migration.getType().isSynthetic()
        && !migration.getScript().matches("V[0-9]{3}__.*");
  }

  private static boolean isInTheWay(MigrationInfo migration) {
    return migration.getState() == MigrationState.IGNORED
        || migration.getState() == MigrationState.MISSING_SUCCESS
        || migration.getState() == MigrationState.FUTURE_FAILED
        || (migration.isApplied() && !migration.isChecksumMatching());
  }

  /** A repair leaves the name of the script. The row of another build has a fitting description. */
  private static boolean isRewritten(MigrationInfo migration) {
    return migration.isApplied()
        && !migration.isChecksumMatching()
        && !migration.getDescription().equals(descriptionOfScript(migration));
  }

  private static String descriptionOfScript(MigrationInfo migration) {
    return migration.getScript().replaceAll("^V[0-9]+__|\\.sql$", "").replace('_', ' ');
  }
}

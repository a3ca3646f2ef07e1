package io.restante.platform.database.migration;

import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.format1.Format1Upgrade;
import io.restante.platform.keys.KeyRing;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.CoreErrorCode;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationState;
import org.jboss.logging.Logger;

/**
 * Applies the missing migrations to a database, or checks that none is missing.
 *
 * <p>MariaDB commits each statement of a migration by itself. If a node dies between two
 * statements, the next start runs the migration again from its beginning. So every statement must
 * have no effect if it was executed before.
 *
 * <p>{@link MigrationLock} lets only one node at a time change the schema. Flyway's own lock is not
 * enough, because a node that waits for it has already read which migrations failed.
 */
public final class MigrationRunner {
  private static final Logger LOG = Logger.getLogger("io.restante.database.Migrations");

  /** The user lacks a right on the database, such as LOCK TABLES, or on a table. */
  private static final Set<Integer> ACCESS_DENIED = Set.of(1044, 1142);

  private static final int NODE_TABLE_MIGRATION = 8;

  private final DataSource dataSource;
  private final Flyway flyway;

  public MigrationRunner(DataSource dataSource) throws SQLException {
    this.dataSource = dataSource;
    this.flyway = FlywaySettings.of(dataSource).load();
  }

  /**
   * Applies the missing migrations. Returns the version of the schema.
   *
   * @param keys for the upgrade of a database of format 1
   * @throws OlderNodesException if a migration is missing, and a node before release 8 runs
   */
  public String apply(KeyRing keys) throws SQLException {
    try (Connection connection = dataSource.getConnection()) {
      MigrationLock lock = MigrationLock.take(connection);
      try {
        new Format1Upgrade(flyway.getConfiguration(), keys).run(connection);
        applyAlone(connection);
      } finally {
        lock.release();
      }
    }
    return version();
  }

  /** Undoes what the Flyway of an application has done to the history of the migrations. */
  public void repairHistory() throws SQLException {
    try (Connection connection = dataSource.getConnection()) {
      Format1Upgrade.refuseFormat1(connection);
      MigrationLock lock = MigrationLock.take(connection);
      try {
        new MigrationHistory(flyway).repair(connection);
      } finally {
        lock.release();
      }
    }
  }

  /** Fails if a migration is missing, differs or was not completed. Changes nothing. */
  public String check() throws SQLException {
    try (Connection connection = dataSource.getConnection()) {
      Format1Upgrade.refuseFormat1(connection);
    }
    refuseOtherSchemas();
    if (!inState(MigrationState.PENDING).isEmpty() || !inState(MigrationState.FAILED).isEmpty()) {
      throw new IllegalStateException(
          ("The table flyway_schema_history is missing or lacks migration %03d, and"
                  + " restante.db.migrate is off. %s")
              .formatted(lastApplied() + 1, advice()));
    }
    flyway.validate();
    return version();
  }

  /** Returns the number of the last migration of this build. The database may have later ones. */
  public int last() {
    return Arrays.stream(flyway.info().all())
        .filter(migration -> migration.getState().isResolved())
        .mapToInt(migration -> migration.getVersion().getMajor().intValueExact())
        .max()
        .orElseThrow();
  }

  private void applyAlone(Connection connection) throws SQLException {
    refuseOtherSchemas();
    refuseOlderNodes(connection);
    for (MigrationInfo failed : inState(MigrationState.FAILED)) {
      LOG.warnf("Migration %s was interrupted. It runs again.", failed.getVersion());
      forget(failed, connection);
    }
    try {
      flyway.migrate();
    } catch (FlywayException failure) {
      if (failure.getErrorCode() == CoreErrorCode.NON_EMPTY_SCHEMA_WITHOUT_SCHEMA_HISTORY_TABLE) {
        throw new IllegalStateException(
            "Found non-empty schema(s) without the table flyway_schema_history. Restore that table,"
                + " or use an empty database. To create the tables by hand, run the SQL of"
                + " \"restantectl schema\", which includes the history.",
            failure);
      }
      // Such a node may have started since the first check.
      refuseOlderNodes(connection);
      if (!ACCESS_DENIED.contains(DatabaseErrors.number(failure))) {
        throw failure;
      }
      // With the row of a failed migration, no node of the earlier release could start.
      for (MigrationInfo failed : inState(MigrationState.FAILED)) {
        forget(failed, connection);
      }
      // With the SQL error as its cause, the log would show that error in place of this message.
      throw new IllegalStateException(
          "The database user may not change the schema: %s. %s Or grant ALL on the database."
              .formatted(DatabaseErrors.message(failure), advice()));
    }
  }

  private void refuseOlderNodes(Connection connection) throws SQLException {
    int applied = lastApplied();
    if (applied >= NODE_TABLE_MIGRATION && applied < last()) {
      OlderNodes.refuse(connection);
    }
  }

  private String advice() {
    int applied = lastApplied();
    return "Let a database administrator run the SQL of \"restantectl schema%s\"."
        .formatted(applied == 0 ? "" : " --from %03d".formatted(applied));
  }

  /** The numbers of the migrations have no gaps. */
  private int lastApplied() {
    return (int)
        inState(MigrationState.SUCCESS).stream()
            .filter(migration -> !migration.getType().isSynthetic())
            .count();
  }

  private String version() {
    MigrationInfo current = flyway.info().current();
    if (current == null) {
      throw new IllegalStateException("The database has no schema of Restante.");
    }
    return current.getVersion().getVersion();
  }

  private void refuseOtherSchemas() {
    new MigrationHistory(flyway).requireOwn();
    for (MigrationInfo migration : flyway.info().all()) {
      if (migration.isApplied() && !migration.isChecksumMatching()) {
        throw new IllegalStateException(
            ("The migration %s of this database differs from that of this build. Nothing was"
                    + " changed. Deploy the build that created the database. UPGRADING.md lists the"
                    + " releases whose databases can be upgraded.")
                .formatted(migration.getVersion()));
      }
    }
    // Flyway only logs a warning for these.
    List<MigrationInfo> newer = inState(MigrationState.FUTURE_FAILED);
    if (!newer.isEmpty()) {
      throw new IllegalStateException(
          "Migration %s of a newer version of Restante did not complete. Deploy that version."
              .formatted(newer.get(0).getVersion()));
    }
  }

  private List<MigrationInfo> inState(MigrationState state) {
    return Arrays.stream(flyway.info().all()).filter(info -> info.getState() == state).toList();
  }

  /** Flyway's own repair would also accept migrations that differ. */
  private void forget(MigrationInfo failed, Connection connection) throws SQLException {
    String version = failed.getVersion().getVersion();
    try (PreparedStatement delete =
        connection.prepareStatement(
            "DELETE FROM %s WHERE version = ? AND success = 0"
                .formatted(flyway.getConfiguration().getTable()))) {
      delete.setString(1, version);
      delete.executeUpdate();
    }
  }
}

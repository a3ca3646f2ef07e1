package io.restante.platform.database.migration;

import io.restante.platform.config.SettingsReader;
import io.restante.platform.database.pool.ConnectionPools;
import io.restante.platform.keys.KeyRing;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jboss.logging.Logger;

/**
 * Brings the schema up to date before the application uses it. With {@code restante.db.migrate=off}
 * it only checks that no migration is missing. Then administrators must apply the migrations.
 * Several nodes may start at once; see {@link MigrationRunner}.
 */
@ApplicationScoped
public class SchemaMigration {
  private static final Logger LOG = Logger.getLogger("io.restante.database.SchemaMigration");

  @Inject private SettingsReader settings;
  @Inject private KeyRing keys;

  private boolean applies;
  private boolean repairsHistory;
  private volatile boolean waitsForOlderNodes;
  private volatile String version;
  private volatile int lastMigration;

  /** Reads the settings. Does not need the database. */
  public void configure() {
    applies = settings.flag("restante.db.migrate", true);
    repairsHistory = settings.flag("restante.db.repair-history", false);
  }

  /**
   * Checks the options of the driver. Applies the missing migrations, or checks that none is
   * missing.
   */
  public void migrate() {
    try {
      DataSource database = ConnectionPools.open();
      if (waitsForOlderNodes) {
        // The start tries again each second, and Flyway logs a line each time it is set up.
        waitsForOlderNodes = false;
        try (Connection connection = database.getConnection()) {
          OlderNodes.refuse(connection);
        }
      }
      MigrationRunner migrations = new MigrationRunner(database);
      if (repairsHistory) {
        migrations.repairHistory();
      }
      version = applies ? migrations.apply(keys) : migrations.check();
      lastMigration = migrations.last();
    } catch (OlderNodesException stillRunning) {
      waitsForOlderNodes = true;
      throw stillRunning;
    } catch (SQLException e) {
      throw new IllegalStateException("The schema cannot be brought up to date.", e);
    }
    LOG.infof("Database schema is at version %s.", version);
  }

  /** Returns the version of the schema that this node runs on, or null before it was checked. */
  public String version() {
    return version;
  }

  /** Returns the number of the last migration of this build, or 0 before the schema was checked. */
  public int lastMigration() {
    return lastMigration;
  }
}

package io.restante.node;

import io.restante.platform.config.SettingsReader;
import io.restante.platform.database.FlushCheck;
import io.restante.platform.database.UnflushedCommitsException;
import io.restante.platform.database.pool.ConnectionPools;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.time.ClockReading;
import io.restante.platform.time.ExpiryClock;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Checks at the start and then each second whether the database flushes its commits, and reads its
 * clock. An administrator or a failover can change both at any time. The check locks and writes
 * nothing.
 */
@ApplicationScoped
public class DatabaseWatch {
  private static final Logger LOG = Logger.getLogger(DatabaseWatch.class);
  private static final String ACCEPT_LOSS = "restante.db.accept-data-loss";

  private ExpiryClock clock;
  private boolean acceptsLoss;
  private volatile boolean clocksAgreed = true;

  /** For the container. */
  protected DatabaseWatch() {}

  @Inject
  DatabaseWatch(SettingsReader settings, ExpiryClock clock) {
    this.clock = clock;
    this.acceptsLoss = settings.flag(ACCEPT_LOSS, false);
  }

  @Produces
  MaintenanceTask task(DatabaseWatch watch) {
    return MaintenanceTask.at("*", "check the database", watch::check).alsoInAPause();
  }

  /** Stops the start if a crash of the database would lose confirmed writes. */
  void requireSafe() {
    Optional<String> remedy = examine();
    if (remedy.isPresent()) {
      throw new IllegalStateException(
          "%s To accept the loss instead, set %s=true."
              .formatted(UnflushedCommitsException.describe(remedy.get()), ACCEPT_LOSS));
    }
  }

  /** Refuses or allows writes. If the database fails, the last decision stays. */
  void check() {
    Optional<String> remedy = examine();
    if (!remedy.equals(ConnectionPools.writeRefusal())) {
      ConnectionPools.refuseWrites(remedy);
      remedy.ifPresentOrElse(
          sql -> LOG.error("This node refuses writes. " + UnflushedCommitsException.describe(sql)),
          () -> LOG.info("The database flushes each commit again, so this node accepts writes."));
    }
  }

  private Optional<String> examine() {
    try (Connection connection = ConnectionPools.connection()) {
      clock.synchronize(connection);
      logChangeOfClocks();
      return acceptsLoss ? Optional.empty() : FlushCheck.remedy(connection);
    } catch (SQLException e) {
      throw new IllegalStateException("The database cannot be checked.", e);
    }
  }

  private void logChangeOfClocks() {
    ClockReading time = clock.read();
    if (clocksAgreed && !time.agrees()) {
      LOG.errorf(
          "The clocks of this node and the database differ by %d s. The node deletes nothing"
              + " because of its age until they agree. Correct NTP on both.",
          Duration.between(time.database(), time.node()).toSeconds());
    } else if (!clocksAgreed && time.agrees()) {
      LOG.info("The clocks of this node and the database agree again.");
    }
    clocksAgreed = time.agrees();
  }
}

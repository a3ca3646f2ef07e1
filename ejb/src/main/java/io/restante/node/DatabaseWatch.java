package io.restante.node;

import io.restante.platform.config.SettingsReader;
import io.restante.platform.database.CommitLog;
import io.restante.platform.database.FlushCheck;
import io.restante.platform.database.WriteRefusal;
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
 * Checks at the start and then each second whether the database flushes its commits, and whether
 * the other nodes use the same server. It also reads the database's clock. An administrator or a
 * failover can change all three at any time. The periodic check locks and writes nothing.
 */
@ApplicationScoped
public class DatabaseWatch {
  private static final Logger LOG = Logger.getLogger(DatabaseWatch.class);
  private static final String ACCEPT_LOSS = "restante.db.accept-data-loss";
  private static final String ACCEPT_UNBUFFERED = "restante.db.accept-unbuffered-log";

  private ExpiryClock clock;
  private String node;
  private ServerComparison servers;
  private boolean acceptsLoss;
  private boolean acceptsUnbufferedLog;
  private volatile boolean clocksAgreed = true;

  /** For the container. */
  protected DatabaseWatch() {}

  @Inject
  DatabaseWatch(SettingsReader settings, ExpiryClock clock, ThisNode node) {
    this.clock = clock;
    this.node = node.name();
    this.servers = new ServerComparison(node.name());
    this.acceptsLoss = settings.flag(ACCEPT_LOSS, false);
    this.acceptsUnbufferedLog = settings.flag(ACCEPT_UNBUFFERED, false) || acceptsLoss;
  }

  @Produces
  MaintenanceTask task(DatabaseWatch watch) {
    return MaintenanceTask.at("*", "check the database", watch::check).alsoInAPause();
  }

  /** Stops the start if a crash of the database could lose confirmed writes, or damage tables. */
  void requireSafe() {
    try (Connection connection = ConnectionPools.connection()) {
      Optional<WriteRefusal> unflushed = examine(connection);
      if (unflushed.isPresent()) {
        throw new IllegalStateException(
            "%s To accept the loss instead, set %s=true."
                .formatted(unflushed.get().explanation(), ACCEPT_LOSS));
      }
      // A running node does not check this: its refusal would make no crash safer.
      if (!acceptsUnbufferedLog && FlushCheck.hasUnbufferedLog(connection)) {
        throw new IllegalStateException(
            ("The database writes its redo log past the page cache, so its recovery after a crash"
                    + " damages tables much more often. An administrator must run \"SET GLOBAL"
                    + " innodb_log_file_buffering = ON\", and add the line"
                    + " \"innodb_log_file_buffering = ON\" under [mariadbd] in MariaDB's"
                    + " configuration file. To accept this risk instead, set %s=true.")
                .formatted(ACCEPT_UNBUFFERED));
      }
    } catch (SQLException e) {
      throw unchecked(e);
    }
  }

  /**
   * Stops the start if a Galera cluster does not act as one database for all nodes. Needs the
   * schema.
   *
   * @throws OtherServerException if a running node has last written to another of its servers
   */
  void requireOneWriter() {
    try (Connection connection = ConnectionPools.connection()) {
      boolean isGalera = FlushCheck.hasOtherGaleraServer(connection);
      if (isGalera && !acceptsLoss && !CommitLog.GALERA.storesCommitsFirst(connection)) {
        throw new IllegalStateException(
            "Galera does not replicate the writes of Restante, so a failover would lose them. Remove"
                + " binlog_do_db and binlog_ignore_db from MariaDB's configuration, and restart it.");
      }
      if (isGalera) {
        servers.requireAgreement();
      }
      Optional<String> conflict = servers.compare(ServerMarks.read(connection, node));
      if (conflict.isPresent()) {
        throw new OtherServerException(conflict.get());
      }
    } catch (SQLException e) {
      throw unchecked(e);
    }
  }

  /** Refuses or allows writes. If the database fails, the last decision stays. */
  void check() {
    try (Connection connection = ConnectionPools.connection()) {
      Optional<WriteRefusal> unflushed = examine(connection);
      if (unflushed.isPresent()) {
        servers.interrupted();
        decide(unflushed, "");
        return;
      }
      Optional<String> conflict = servers.compare(ServerMarks.read(connection, node));
      decide(conflict.map(_ -> WriteRefusal.OTHER_SERVER), conflict.map(" "::concat).orElse(""));
    } catch (SQLException e) {
      servers.interrupted();
      throw unchecked(e);
    }
  }

  private static void decide(Optional<WriteRefusal> refusal, String detailForLog) {
    if (!refusal.equals(ConnectionPools.writeRefusal())) {
      ConnectionPools.refuseWrites(refusal);
      refusal.ifPresentOrElse(
          cause -> LOG.error("This node refuses writes. " + cause.explanation() + detailForLog),
          () -> LOG.info("The database is safe again, so this node accepts writes."));
    }
  }

  private Optional<WriteRefusal> examine(Connection connection) throws SQLException {
    clock.synchronize(connection);
    logChangeOfClocks();
    return acceptsLoss
        ? Optional.empty()
        : FlushCheck.remedy(connection).map(WriteRefusal::unflushed);
  }

  private static IllegalStateException unchecked(SQLException failure) {
    return new IllegalStateException("The database cannot be checked.", failure);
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

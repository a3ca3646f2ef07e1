package io.restante.installation;

import io.restante.platform.config.SettingsReader;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.dispatch.DispatchState;
import io.restante.platform.job.MaintenanceTask;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import java.nio.file.Path;
import java.util.Optional;
import org.jboss.logging.Logger;

/**
 * Detects that the database was restored, by comparing its beat with the node's {@link
 * CommittedBeat}. Also keeps the {@link DispatchGate} up to date.
 *
 * <p>The node keeps a beat only after its commit has returned, and takes it from its memory before
 * it reads the row. So the row cannot be lower because of a kill, an unknown outcome or a
 * concurrent report. It is lower only if the database has lost commits.
 */
@ApplicationScoped
public class RestoreDetector {
  private static final Logger LOG = Logger.getLogger("io.restante.installation.RestoreWatch");
  private static final String SETTING = "restante.start-restored";

  @Inject private InstallationService installation;
  @Inject private DispatchGate gate;
  @Inject private TransactionRetry retry;
  @Inject private SettingsReader settings;
  @Inject private MeterFactory meters;

  private boolean startedRestored;
  private BeatFile file;
  private volatile CommittedBeat last = CommittedBeat.NONE;

  @Produces
  MaintenanceTask task(RestoreDetector watch) {
    return MaintenanceTask.at("*", "read the dispatch state", watch::refresh).alsoInAPause();
  }

  /** Reads the settings and the file. A wrong setting stops the deployment. */
  public synchronized void configure() {
    startedRestored = settings.flag(SETTING, false);
    file = new BeatFile(Path.of(System.getProperty("jboss.server.data.dir"), "restante-beat"));
    last = file.read();
    meters.gauge(
        new MetricDefinition(
            "restante_dispatch_paused", "1 if the dispatch state is PAUSED or RESTORED"),
        () -> gate.isRunning() ? 0 : 1);
    if (startedRestored && last.startedRestored()) {
      LOG.warnf(
          "%s is still set from an earlier start. It has no effect on the same installation until"
              + " this node has started without it. Remove it.",
          SETTING);
    }
  }

  /** Raises the beat, or sets RESTORED. Afterwards, this node knows the present state. */
  public void beat() {
    commitBeat();
    refresh();
  }

  /** Logs a state that waits for an administrator, because it may be from an earlier run. */
  public void logWaitingState() {
    if (!gate.isRunning()) {
      LOG.infof(
          "The dispatch state is %s. To continue, send %sPOST /admin/dispatch/resume.",
          gate.state(), gate.isRestored() ? "POST /admin/restored, and then " : "");
    }
  }

  /** Reads the state without a lock. If the database fails, the node keeps the last state. */
  void refresh() {
    gate.refresh(
        () -> {
          CommittedBeat before = last;
          Optional<InstallationRow> row = installation.read();
          if (row.isEmpty() || before.isLostIn(row.get())) {
            // The next report would be too late: reports of other nodes close the gap in the beats.
            commitBeat();
            row = installation.read();
          }
          return row.map(InstallationRow::dispatch).orElse(DispatchState.PAUSED);
        });
  }

  /** Other callers wait for at most the transaction, which has a time limit, and one small file. */
  private synchronized void commitBeat() {
    last = retry.call(() -> installation.beat(last, startedRestored));
    file.write(last);
  }
}

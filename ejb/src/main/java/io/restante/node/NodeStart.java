package io.restante.node;

import io.restante.access.service.AdministratorBootstrap;
import io.restante.engine.encryption.EncryptionKeys;
import io.restante.engine.notification.NotificationThreads;
import io.restante.installation.RestoreDetector;
import io.restante.installation.upgrade.UpgradeService;
import io.restante.platform.change.ChangePoller;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.StartupGate;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.database.migration.OlderNodesException;
import io.restante.platform.database.migration.SchemaMigration;
import io.restante.platform.flush.FlushBarrier;
import io.restante.platform.job.MaintenanceTimers;
import io.restante.platform.job.NamedThreads;
import io.restante.platform.server.InternalsCheck;
import io.restante.scheduling.due.DueTimer;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.jboss.logging.Logger;

/**
 * Starts the application: prepares the schema, admits this build, checks the encryption keys,
 * creates the first administrator, reports to the other nodes, looks for a restore, and starts the
 * timers. Until then, requests and session beans are refused ({@link StartupGate}).
 *
 * <p>The database may come up later than the server, and a migration may take longer than WildFly
 * allows for a deployment. The deployment succeeds in both cases, and a thread completes the start.
 * The deployment fails if an administrator has to act: a wrong setting, password or schema. If this
 * shows only after the deployment, the log says so, and the node tries again until it is repaired.
 *
 * <p>This bean starts after all beans that can stop the deployment because of a setting.
 */
@Singleton
@Startup
@DependsOn({
  "CommandWorkers",
  "Forwarders",
  "JwtStart",
  "MaintenanceTimers",
  "PoolsStart",
  "RateLimitStart",
  "TwoPhaseStart",
  "WebhookStart"
})
@TransactionManagement(TransactionManagementType.BEAN)
public class NodeStart {
  private static final Logger LOG = Logger.getLogger(NodeStart.class);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);
  private static final Duration PROGRESS_INTERVAL = Duration.ofMinutes(1);

  @Inject private StartupGate start;
  @Inject private ThisNode node;
  @Inject private StartProblems problems;
  @Inject private DatabaseWatch database;
  @Inject private SchemaMigration schema;
  @Inject private UpgradeService upgrade;
  @Inject private TransactionRetry retry;
  @Inject private EncryptionKeys keys;
  @Inject private AdministratorBootstrap administrator;
  @Inject private RestoreDetector restores;
  @Inject private NodeReporter reporter;
  @Inject private StopReport stopReport;
  @Inject private MaintenanceTimers timers;
  @Inject private DueTimer due;
  @Inject private NotificationThreads notifications;
  @Inject private ChangePoller changes;
  @Inject private FlushBarrier barrier;
  @Resource private ManagedThreadFactory threads;

  /** The current run of the migrations, on a thread of its own. */
  private CompletableFuture<Void> migration;

  private Thread background;

  @PostConstruct
  void start() {
    InternalsCheck.run();
    try {
      schema.configure();
      administrator.configure();
      restores.configure();
      attempt(timeForDeployment());
      return;
    } catch (TimeoutException e) {
      LOG.info("The schema is still being changed. The node starts when this is done.");
    } catch (OlderNodesException | OtherServerException e) {
      LOG.warnf("The node waits to start. %s", e.getMessage());
    } catch (RuntimeException failure) {
      if (!DatabaseErrors.mayPass(failure)) {
        LOG.errorf("The node does not start. %s", problems.describe(failure));
        throw problems.refusal(failure);
      }
      LOG.warnf("%s The node starts when the database is available.", problems.describe(failure));
    }
    background = NamedThreads.of(threads, "start").newThread(this::keepTrying);
    background.start();
  }

  @PreDestroy
  void stop() {
    if (background != null) {
      background.interrupt();
    }
    if (start.isComplete()) {
      stopReport.send();
    }
  }

  /** Returns a fifth of the time after which WildFly gives up a deployment. */
  private static Duration timeForDeployment() {
    return Duration.ofSeconds(Integer.getInteger("jboss.as.management.blocking.timeout", 300))
        .dividedBy(5);
  }

  private void keepTrying() {
    long logged = System.nanoTime();
    while (!Thread.currentThread().isInterrupted()) {
      try {
        attempt(RETRY_DELAY);
        return;
      } catch (TimeoutException e) {
        // A launcher takes this line as progress.
        if (System.nanoTime() - logged >= PROGRESS_INTERVAL.toNanos()) {
          LOG.info("The schema is still being changed.");
          logged = System.nanoTime();
        }
      } catch (RuntimeException failure) {
        if (System.nanoTime() - logged >= LOG_INTERVAL.toNanos()) {
          LOG.warnf("The node waits to start. %s", problems.describe(failure));
          logged = System.nanoTime();
        }
        LockSupport.parkNanos(RETRY_DELAY.toNanos());
      }
    }
  }

  /**
   * Runs all steps of the start. A step that was done before, on this or another node, has no
   * effect.
   *
   * @throws TimeoutException if the migrations take longer than the limit. They continue
   */
  private void attempt(Duration limit) throws TimeoutException {
    if (migration == null) {
      database.requireSafe();
      barrier.startThreads();
      migration =
          CompletableFuture.runAsync(
              schema::migrate,
              task -> NamedThreads.of(threads, "migration").newThread(task).start());
    }
    try {
      migration.get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      migration = null;
      throw e.getCause() instanceof RuntimeException failure
          ? failure
          : new IllegalStateException("The schema cannot be brought up to date.", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("The start was interrupted.", e);
    }
    database.requireOneWriter();
    requireAdmission();
    keys.requireAll();
    keys.confirm();
    administrator.makeAdministrator();
    reporter.report();
    notifications.start();
    start.complete();
    changes.start();
    timers.start();
    due.start();
    // The commit comes first, because scripts match the rest up to the end of the line.
    LOG.infof(
        "%sRestante %s started on %s in %d s.",
        node.commit().map(commit -> "Commit " + commit + " of ").orElse(""),
        node.version(),
        node.name(),
        start.duration().toSeconds());
    restores.logWaitingState();
  }

  private void requireAdmission() {
    Optional<String> needed = retry.call(() -> upgrade.admit(node.version()));
    if (needed.isPresent()) {
      throw new IllegalStateException(
          ("This database needs Restante %s or later, and this build is %s. Deploy that version, or"
                  + " restore a backup from before its upgrade.")
              .formatted(needed.get(), node.version()));
    }
  }
}

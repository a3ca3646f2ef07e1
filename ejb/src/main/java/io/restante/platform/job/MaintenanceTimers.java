package io.restante.platform.job;

import io.restante.platform.config.ProcessState;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.FailureLog;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.time.ServerClock;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.ConcurrencyManagement;
import jakarta.ejb.ConcurrencyManagementType;
import jakarta.ejb.NoSuchObjectLocalException;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.Timeout;
import jakarta.ejb.Timer;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.Map;
import org.jboss.logging.Logger;

/**
 * Runs all maintenance tasks, each by its own timer. The timers do not exist before the application
 * has started, because a timer that calls a session bean waits for the deployment: forever if the
 * deployment fails, and then the undeployment waits for the timer.
 */
@Singleton
@Startup
@ConcurrencyManagement(ConcurrencyManagementType.BEAN)
@TransactionManagement(TransactionManagementType.BEAN)
public class MaintenanceTimers {
  private static final Logger LOG = Logger.getLogger(MaintenanceTimers.class);

  private final Map<String, WatchedTask> tasks = new HashMap<>();

  @Inject @Any private Instance<MaintenanceTask> produced;
  @Inject private DispatchGate gate;
  @Inject private TimerWatchdog watchdog;
  @Inject private DueWorkMonitor monitor;
  @Inject private ServerClock clock;
  @Resource private TimerService timers;
  @Resource private SessionContext context;

  /** Creates the tasks. So a wrong setting of a task stops the deployment. */
  @PostConstruct
  void createTasks() {
    for (MaintenanceTask task : produced) {
      TaskRuns runs =
          new TaskRuns(task, () -> mayRun(task) && !ProcessState.isSuspended(), System::nanoTime);
      tasks.put(task.name(), new WatchedTask(task, () -> runUnlessPaused(runs)));
      monitor.watch(runs);
    }
  }

  /** Starts the timers and their watchdog. */
  public void start() {
    Map<WatchedTask, Timer> started = new HashMap<>();
    tasks.forEach((name, watched) -> started.put(watched, create(name)));
    watchdog.watch(started, context.getBusinessObject(MaintenanceTimers.class)::replace);
  }

  /** Replaces a timer with one that plans its runs from the current time. */
  public Timer replace(String name, Timer old) {
    Timer timer = create(name);
    try {
      old.cancel();
    } catch (NoSuchObjectLocalException ended) {
      LOG.debugf("The timer of \"%s\" had ended before it was replaced.", name);
    }
    return timer;
  }

  private Timer create(String name) {
    return timers.createCalendarTimer(
        TimerPlan.schedule(tasks.get(name).task(), clock.system().instant()),
        new TimerConfig(name, false));
  }

  /**
   * Logs a failure, and lets the container try again. The logging script leaves out the container's
   * own lines, because it logs the same errors if a stop refuses a timer.
   */
  @Timeout
  void run(Timer timer) {
    try {
      runTaskOf(timer);
    } catch (RuntimeException | Error failure) {
      LOG.error("A maintenance task has failed", failure);
      throw failure;
    }
  }

  private void runTaskOf(Timer timer) {
    String name;
    try {
      name = (String) timer.getInfo();
    } catch (NoSuchObjectLocalException replaced) {
      // The timer was cancelled after it had fired. Its successor runs the task.
      return;
    }
    tasks.get(name).runByTimer();
  }

  /**
   * Runs a task. If the database fails, the next run tries again, and the log has one line. A stack
   * trace would have the text of the database, which may contain data.
   */
  private void runUnlessPaused(TaskRuns runs) {
    MaintenanceTask task = runs.task();
    if (!mayRun(task)) {
      return;
    }
    try {
      runs.run();
    } catch (RuntimeException failure) {
      if (!DatabaseErrors.isOfDatabase(failure)) {
        throw failure;
      }
      FailureLog.failed("The task \"" + task.name() + "\"", failure);
    }
  }

  private boolean mayRun(MaintenanceTask task) {
    return task.runsInAPause() || gate.isRunning();
  }
}

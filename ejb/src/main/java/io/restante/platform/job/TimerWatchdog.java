package io.restante.platform.job;

import io.restante.platform.config.ProcessState;
import io.restante.platform.database.FailureLog;
import io.restante.platform.server.ServerMember;
import io.restante.platform.time.ClockSteps;
import io.restante.platform.time.ServerClock;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.Timer;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jboss.logging.Logger;

/**
 * Notices late EJB timers, and then runs the urgent tasks on its own threads. WildFly has one pool
 * for the timers and the asynchronous calls of all applications (ADR 69).
 *
 * <p>It also replaces the timers after a step of the clock. A timer plans each run by that clock.
 * So after a step back, it would wait until the old time returns.
 */
@ApplicationScoped
public class TimerWatchdog {
  private static final Logger LOG = Logger.getLogger("io.restante.job.TimerWatchdog");
  private static final Duration MAX_TIMER_DELAY = Duration.ofSeconds(30);

  /** As many as WildFly's pool has. They exist only while timers are late. */
  private static final int THREADS = 10;

  @Resource private ManagedThreadFactory threads;
  @Inject private ServerClock clock;

  /** The tasks whose timers are older than the last step. Only the thread of the ticks uses it. */
  private final Set<WatchedTask> outdated = new HashSet<>();

  private ScheduledThreadPoolExecutor ticks;

  /** Its queue needs no limit, because it has each task at most once. */
  private ThreadPoolExecutor fallback;

  private volatile Duration lateness;

  @PostConstruct
  void createThreads() {
    ticks =
        new ScheduledThreadPoolExecutor(
            1, NamedThreads.of(threads, "timer-watch"), new ThreadPoolExecutor.DiscardPolicy());
    fallback =
        new ThreadPoolExecutor(
            THREADS,
            THREADS,
            30,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            NamedThreads.of(threads, "late-timers"),
            new ThreadPoolExecutor.DiscardPolicy());
    fallback.allowCoreThreadTimeOut(true);
  }

  void watch(Map<WatchedTask, Timer> timers, UnaryOperator<Timer> replace) {
    ClockSteps steps = new ClockSteps(clock.system(), System::nanoTime);
    long millis = WatchedTask.TICK_INTERVAL.toMillis();
    var unused =
        ticks.scheduleWithFixedDelay(
            () -> tick(timers, steps, replace), millis, millis, TimeUnit.MILLISECONDS);
  }

  @PreDestroy
  void stop() {
    ticks.shutdownNow();
    fallback.shutdownNow();
  }

  /** Returns how late the latest timer is, if that is more than 30 seconds. */
  public Optional<Duration> lateness() {
    return Optional.ofNullable(lateness);
  }

  private void tick(
      Map<WatchedTask, Timer> timers, ClockSteps steps, UnaryOperator<Timer> replace) {
    try {
      if (steps.hasStepped()) {
        outdated.addAll(timers.keySet());
      }
      boolean serverRuns = !ProcessState.isSuspended();
      Duration latest = Duration.ZERO;
      for (Map.Entry<WatchedTask, Timer> each : timers.entrySet()) {
        boolean isActive = serverRuns && isActive(each.getValue());
        // A new timer would not be suspended, so a suspended one waits until it is activated.
        boolean isReplaced = isActive && outdated.contains(each.getKey());
        if (isReplaced) {
          each.setValue(replace.apply(each.getValue()));
          outdated.remove(each.getKey());
        }
        Duration late = each.getKey().tick(isActive && !isReplaced, fallback);
        latest = late.compareTo(latest) > 0 ? late : latest;
      }
      report(latest);
    } catch (ReflectiveOperationException | RuntimeException | Error failure) {
      FailureLog.failed("The check of the timers", failure);
    }
  }

  /** The API of timers does not show that an administrator has suspended one. */
  private static boolean isActive(Timer timer) throws ReflectiveOperationException {
    return (Boolean) ServerMember.TIMER_IS_ACTIVE.call(timer);
  }

  private void report(Duration latest) {
    boolean isLate = latest.compareTo(MAX_TIMER_DELAY) > 0;
    if (isLate && lateness == null) {
      LOG.warnf(
          "The EJB timers are late by %d s, so expiry and pruning wait. Deliveries continue. Check"
              + " whether applications occupy the thread pool of /subsystem=ejb3/service=timer-service.",
          latest.toSeconds());
    } else if (!isLate && lateness != null) {
      LOG.info("The EJB timers are no longer late.");
    }
    lateness = isLate ? latest : null;
  }
}

package io.restante.jms.server;

import io.restante.jms.spi.Refusal;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.NotificationListener;
import javax.management.ObjectName;
import org.jboss.logging.Logger;

/** The state of WildFly. Its management model cannot be read during a start, but this MBean can. */
public final class ServerState {
  private static final Logger LOG = Logger.getLogger(ServerState.class);
  private static final String MBEAN = "jboss.root:type=state";

  /** Well below the five minutes after which WildFly gives up a deployment. */
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  private static final Duration RETRY_DELAY = Duration.ofMillis(100);
  private static final Set<String> LEAVING_STATES = Set.of("pre-suspend", "suspending", "stopping");

  private static final String TIMEOUT_HINT =
      "A call waits for two minutes after the start of the server, but a transaction ends at its timeout. Call without a transaction, or raise default-timeout of the subsystem transactions.";
  private static final AtomicBoolean HAS_LOGGED_WAIT = new AtomicBoolean();

  private static volatile long startedAt = System.nanoTime();

  private ServerState() {}

  /** Notes the start of the adapter, which is a part of each start and reload of the server. */
  public static void adapterStarts() {
    HAS_LOGGED_WAIT.set(false);
    startedAt = System.nanoTime();
  }

  /**
   * Runs a call of an application. While the server starts, repeats it until Restante is available,
   * because the server deploys Restante and the applications in no order. All calls of one start
   * share one limit. The timeout of the thread's transaction also ends the wait.
   */
  public static <T> T afterStart(Supplier<T> call) {
    while (true) {
      try {
        return call.get();
      } catch (Refusal refusal) {
        if (!refusal.code().equals(Refusal.UNAVAILABLE)
            || Thread.currentThread().isInterrupted()
            || !isStarting()) {
          throw refusal;
        }
        requireTimeLeft(refusal);
        LockSupport.parkNanos(RETRY_DELAY.toNanos());
      }
    }
  }

  private static void requireTimeLeft(Refusal last) {
    if (JtaTransactions.hasTimedOut()) {
      throw new Refusal(
          Refusal.ROLLED_BACK,
          "The transaction has timed out while it waited for the start of Restante. "
              + TIMEOUT_HINT,
          false);
    }
    if (System.nanoTime() - startedAt > START_TIMEOUT.toNanos()) {
      throw new Refusal(
          last.code(),
          "Restante is not available two minutes after the start of the server. "
              + last.getMessage(),
          last.mayPass());
    }
    // A transaction that the factory has suspended times out too, with an error of the server.
    if (HAS_LOGGED_WAIT.compareAndSet(false, true)) {
      LOG.info("An application waits for the start of Restante. " + TIMEOUT_HINT);
    }
  }

  public static boolean isStarting() {
    return read("ProcessState").equals("starting");
  }

  /** Returns true if the server is deactivating all beans, for a suspension or a stop. */
  public static boolean isLeaving() {
    return LEAVING_STATES.contains(read("RunningState"));
  }

  /** Runs a task when the server has drained, and begins to stop. Returns what cancels this. */
  public static Runnable onStop(Runnable task) {
    MBeanServer server = ManagementFactory.getPlatformMBeanServer();
    NotificationListener listener =
        (notification, nothing) -> {
          if (read("ProcessState").equals("stopping")) {
            task.run();
          }
        };
    orLog(() -> server.addNotificationListener(new ObjectName(MBEAN), listener, null, null));
    return () -> orLog(() -> server.removeNotificationListener(new ObjectName(MBEAN), listener));
  }

  private static String read(String attribute) {
    try {
      return String.valueOf(
          ManagementFactory.getPlatformMBeanServer()
              .getAttribute(new ObjectName(MBEAN), attribute));
    } catch (JMException missing) {
      LOG.debug("The server does not show its state.", missing);
      return "";
    }
  }

  private interface Registration {
    void run() throws JMException;
  }

  private static void orLog(Registration registration) {
    try {
      registration.run();
    } catch (JMException missing) {
      LOG.debug("The server does not show its state.", missing);
    }
  }
}

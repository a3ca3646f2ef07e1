package io.restante.driver;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Driver;

/**
 * Detects dead connections to one host. It probes the server's process list over a connection of
 * its own.
 *
 * <ul>
 *   <li>If a read or write has waited for {@link #SILENCE_TIMEOUT}, the socket is closed, unless
 *       the server confirms that it runs the statement. So a long statement goes on, and a lost one
 *       fails.
 *   <li>If the server refuses the probe, it is at work, and no socket is closed.
 *   <li>If the server still has the session of a closed socket, that session is ended. Otherwise it
 *       would keep its row locks for hours.
 * </ul>
 *
 * <p>One thread runs while there is something to watch. It holds no lock while it waits.
 */
final class ConnectionWatchdog {

  /** Longer than a wait for a row lock, so that such waits cause no probes. */
  private static final Duration SILENCE_TIMEOUT = Duration.ofSeconds(8);

  private static final Logger LOG = System.getLogger("io.restante.driver.Watchdog");
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final int PROBE_TIMEOUT_MILLIS = 5_000;
  private static final Duration PROBE_RETRY_DELAY = Duration.ofSeconds(10);

  /** Repeated logins with an old password could lock the user. */
  private static final Duration LOGIN_RETRY_DELAY = Duration.ofMinutes(5);

  /** After MariaDB's default {@code wait_timeout}, the server has ended a session itself. */
  private static final Duration ORPHAN_SESSION_TIMEOUT = Duration.ofHours(8);

  private final Configuration configuration;
  private final Map<WaitTrackingSocket, DatabaseSessionId> watched = new ConcurrentHashMap<>();
  private boolean running;

  ConnectionWatchdog(Configuration host) {
    this.configuration =
        host.toBuilder()
            .initSql(null)
            .galeraAllowedState(null)
            .connectTimeout(PROBE_TIMEOUT_MILLIS)
            .socketTimeout(PROBE_TIMEOUT_MILLIS)
            .build();
  }

  synchronized void watch(WaitTrackingSocket socket, DatabaseSessionId session) {
    watched.put(socket, session);
    if (!running) {
      newThread().start();
      running = true;
    }
  }

  /**
   * The thread inherits nothing, because it would keep the classes of the deployment that calls.
   */
  private Thread newThread() {
    Thread thread =
        Thread.ofPlatform()
            .name("restante-watchdog")
            .daemon()
            .inheritInheritableThreadLocals(false)
            .unstarted(this::run);
    thread.setContextClassLoader(ConnectionWatchdog.class.getClassLoader());
    return thread;
  }

  private synchronized boolean continues() {
    running = !watched.isEmpty();
    return running;
  }

  private void run() {
    long nextQuestion = System.nanoTime();
    while (continues()) {
      LockSupport.parkNanos(INTERVAL.toNanos());
      try {
        if (System.nanoTime() - nextQuestion >= 0) {
          inspect();
        }
      } catch (SQLException | RuntimeException e) {
        LOG.log(Level.DEBUG, "The database cannot be asked about its sessions.", e);
        nextQuestion = System.nanoTime() + afterFailure(e).toNanos();
      }
    }
  }

  /** Handles a probe that has failed. Returns the time until the next one. */
  private Duration afterFailure(Exception failure) {
    SQLException refusal = refusal(failure);
    boolean ofLogin = refusal != null && String.valueOf(refusal.getSQLState()).startsWith("28");
    // A refused login does not pass, so the sessions of closed sockets could never be ended.
    Duration memory = ofLogin ? Duration.ZERO : ORPHAN_SESSION_TIMEOUT;
    watched.keySet().removeIf(socket -> socket.isClosed() && socket.age().compareTo(memory) > 0);
    if (refusal == null) {
      abort(overdue());
      return Duration.ZERO;
    }
    if (!overdue().isEmpty()) {
      LOG.log(
          Level.WARNING,
          "The database %s refuses to say whether it runs a long statement: error %d. The node waits on."
              .formatted(configuration.addresses().get(0), refusal.getErrorCode()));
    }
    return ofLogin ? LOGIN_RETRY_DELAY : PROBE_RETRY_DELAY;
  }

  /** Returns the error that the server has sent, or null. Those of Connector/J have no number. */
  private static SQLException refusal(Throwable failure) {
    if (failure instanceof SQLException e && e.getErrorCode() > 0) {
      return e;
    }
    return failure.getCause() == null ? null : refusal(failure.getCause());
  }

  private void inspect() throws SQLException {
    List<WaitTrackingSocket> overdue = overdue();
    // The times are taken before the server's, so an orphan has been idle for at least as long.
    Map<WaitTrackingSocket, Duration> closed = new HashMap<>();
    watched.keySet().stream()
        .filter(WaitTrackingSocket::isClosed)
        .forEach(socket -> closed.put(socket, socket.age()));
    if (overdue.isEmpty() && closed.isEmpty()) {
      return;
    }
    try (Connection connection = Driver.connect(configuration)) {
      ProcessList server = new ProcessList(connection);
      List<WaitTrackingSocket> lost = new ArrayList<>();
      for (WaitTrackingSocket socket : overdue) {
        if (!server.isWorking(watched.get(socket))) {
          lost.add(socket);
        }
      }
      abort(lost).forEach(socket -> closed.put(socket, Duration.ZERO));
      for (Map.Entry<WaitTrackingSocket, Duration> each : closed.entrySet()) {
        DatabaseSessionId session = watched.get(each.getKey());
        // After an orderly close, a proxy may have given the session to another connection.
        boolean orphan = each.getKey().isBroken() || server.isIdleFor(session, each.getValue());
        if (!orphan || server.kill(session)) {
          watched.remove(each.getKey());
        }
      }
    }
  }

  private List<WaitTrackingSocket> overdue() {
    return watched.keySet().stream()
        .filter(socket -> socket.waitsLongerThan(SILENCE_TIMEOUT))
        .toList();
  }

  /** Closes and returns the sockets that are lost, and that have not had an answer by now. */
  private List<WaitTrackingSocket> abort(List<WaitTrackingSocket> lost) {
    List<WaitTrackingSocket> silent =
        lost.stream().filter(socket -> socket.waitsLongerThan(SILENCE_TIMEOUT)).toList();
    silent.forEach(WaitTrackingSocket::abort);
    if (!silent.isEmpty()) {
      LOG.log(
          Level.WARNING,
          "The database %s did not answer for %d s. Connections closed: %d."
              .formatted(
                  configuration.addresses().get(0), SILENCE_TIMEOUT.toSeconds(), silent.size()));
    }
    return silent;
  }
}

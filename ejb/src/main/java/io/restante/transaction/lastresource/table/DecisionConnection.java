package io.restante.transaction.lastresource.table;

import io.restante.platform.job.NamedThreads;
import io.restante.platform.time.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jboss.logging.Logger;

/**
 * Runs statements on the decision table of one database, in order, on a dedicated thread and JDBC
 * connection. The connection is outside the application's pool, because the transactions that wait
 * for this thread may hold the whole pool. Thread and connection end when they are idle.
 */
final class DecisionConnection {
  private static final Logger LOG = Logger.getLogger("io.restante.decision.table.Line");
  private static final int MAX_WAITING_TASKS = 10_000;

  /** The shortest of the time limits. */
  static final int STATEMENT_TIMEOUT_SECONDS = 2;

  private static final Duration NETWORK_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

  /** After a failed login, the tasks of this time fail at once. */
  static final Duration LOGIN_RETRY_DELAY = Duration.ofSeconds(1);

  /**
   * JDBC has no time limit for a single login. So a login that hangs keeps one of these threads.
   */
  private static final int MAX_LOGIN_THREADS = 8;

  private final DecisionDatasource datasource;
  private final Runnable onLoss;
  private final ThreadPoolExecutor thread;
  private final ThreadPoolExecutor logins;
  private volatile DecisionDatasource.OpenedConnection opened;
  private volatile Deadline idle = Deadline.in(IDLE_TIMEOUT);
  private volatile boolean isInMemory;
  private DecisionTable table;
  private DecisionFailure lastLogin;
  private Deadline pause;

  /** Statements that may run twice. */
  interface Task<T> {
    T run(DecisionTable table) throws SQLException;
  }

  /**
   * @param onLoss runs when a connection that has worked has failed, before its task continues
   */
  DecisionConnection(DecisionDatasource datasource, ThreadFactory threads, Runnable onLoss) {
    this.onLoss = onLoss;
    this.datasource = datasource;
    thread =
        new ThreadPoolExecutor(
            0,
            1,
            IDLE_TIMEOUT.toSeconds(),
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(MAX_WAITING_TASKS),
            NamedThreads.of(threads, "decisions")) {
          @Override
          protected void terminated() {
            disconnect();
          }
        };
    logins =
        new ThreadPoolExecutor(
            0,
            MAX_LOGIN_THREADS,
            1,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            NamedThreads.of(threads, "decision-logins"));
  }

  /** Runs a task after the earlier ones. It fails with a {@link DecisionFailure}. */
  <T> CompletableFuture<T> run(Task<T> task) {
    idle = Deadline.in(IDLE_TIMEOUT);
    try {
      return CompletableFuture.supplyAsync(() -> attempt(task), thread);
    } catch (RejectedExecutionException | IllegalStateException fullOrStopped) {
      return CompletableFuture.failedFuture(
          DecisionFailure.outage(
              "The datasource %s is removed, or too much work waits for it."
                  .formatted(datasource.name())));
    }
  }

  /**
   * Waits for the result of a task. A timeout does not end the task, which others may share.
   *
   * @throws DecisionFailure UNAVAILABLE, whose cause is the timeout or the failure of the task
   */
  <T> T await(CompletableFuture<T> task) {
    try {
      return task.copy().orTimeout(RESPONSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
    } catch (CompletionException failure) {
      throw DecisionFailure.unavailable(datasource.name(), failure.getCause());
    }
  }

  /** Returns true if the last connection has led to a database in memory. */
  boolean isInMemory() {
    return isInMemory;
  }

  void closeIfIdle() {
    if (opened != null && idle.isOver()) {
      try {
        thread.execute(this::disconnect);
      } catch (RejectedExecutionException closed) {
        LOG.debugf("The connection to %s is closed, or in use.", datasource.name());
      }
    }
  }

  void close() {
    logins.shutdown();
    thread.shutdown();
  }

  /** A kept connection may be from before a restart of the database, so a new one tries again. */
  private <T> T attempt(Task<T> task) {
    boolean isKept = opened != null;
    try {
      return task.run(isKept ? table : connect());
    } catch (SQLException failure) {
      if (table != null && isTimeout(failure)) {
        throw DecisionFailure.outage(
            "The database of %s is slow, or the transaction is still open there."
                .formatted(datasource.name()));
      }
      // After a failover, the connection may also lead to a server that is now read-only.
      disconnect();
      if (isKept) {
        if (DecisionFailure.isOutage(failure)) {
          onLoss.run();
        }
        return attempt(task);
      }
      throw DecisionFailure.of(datasource.name(), failure);
    } finally {
      if (datasource instanceof DecisionDatasource.OfRestante) {
        disconnect();
      }
    }
  }

  /** The state is that of PostgreSQL, whose driver has no subclasses of its exception. */
  private static boolean isTimeout(SQLException failure) {
    return failure instanceof SQLTimeoutException || "57014".equals(failure.getSQLState());
  }

  private DecisionTable connect() throws SQLException {
    if (lastLogin != null && !pause.isOver()) {
      throw lastLogin;
    }
    opened = logIn();
    Connection connection = opened.connection();
    if (datasource instanceof DecisionDatasource.OfRestante) {
      // The finish follows the decision in the same log, so no crash or failover keeps only the
      // finish.
      return new DecisionTable(
          new SqlSession(connection, SqlDialect.GENERIC, STATEMENT_TIMEOUT_SECONDS),
          DecisionTable.NAME);
    }
    try {
      connection.setNetworkTimeout(Runnable::run, (int) NETWORK_TIMEOUT.toMillis());
    } catch (SQLFeatureNotSupportedException embedded) {
      LOG.debugf("The driver of %s limits only statements.", datasource.name());
    }
    table = DecisionTable.of(SqlSession.committing(connection, STATEMENT_TIMEOUT_SECONDS));
    isInMemory = table.isInMemory();
    return table;
  }

  private DecisionDatasource.OpenedConnection logIn() {
    CompletableFuture<DecisionDatasource.OpenedConnection> login = new CompletableFuture<>();
    try {
      logins.execute(() -> open(login));
      return login.orTimeout(NETWORK_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS).join();
    } catch (CompletionException | RejectedExecutionException failure) {
      lastLogin =
          DecisionFailure.unavailable(
              datasource.name(),
              failure.getCause() == null || failure.getCause() instanceof TimeoutException
                  ? new SQLException("It does not answer a login")
                  : failure.getCause());
      pause = Deadline.in(LOGIN_RETRY_DELAY);
      throw lastLogin;
    }
  }

  private void open(CompletableFuture<DecisionDatasource.OpenedConnection> login) {
    try {
      DecisionDatasource.OpenedConnection fresh = datasource.open();
      if (!login.complete(fresh)) {
        end(fresh);
      }
    } catch (SQLException | RuntimeException failure) {
      login.completeExceptionally(failure);
    }
  }

  private void disconnect() {
    if (opened != null) {
      end(opened);
      opened = null;
      table = null;
    }
  }

  private void end(DecisionDatasource.OpenedConnection connection) {
    try {
      connection.owner().close();
    } catch (Exception broken) {
      LOG.debugf(broken, "A connection to %s could not be closed.", datasource.name());
    }
  }
}

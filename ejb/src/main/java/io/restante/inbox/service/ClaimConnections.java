package io.restante.inbox.service;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.time.Deadline;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * The pool of connections that hold claims beside an application's own datasource. A handler may
 * keep one for minutes, so they are in neither pool of the server. A transaction takes one only
 * after it has that of its datasource, so the two pools cannot deadlock.
 *
 * <p>Neither datasource of the server can serve it: they enlist a connection in the application's
 * transaction, and a claim must commit before that one. A third datasource without JTA would be in
 * the configuration of each server, although few have such an inbox.
 */
@ApplicationScoped
class ClaimConnections {
  private static final Logger LOG = Logger.getLogger(ClaimConnections.class);
  private static final int MAX_CONNECTIONS = 64;
  private static final Duration BORROW_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);
  private static final int VALIDATION_SECONDS = 2;

  /**
   * A claim runs no statement while its handler works in another database. So an operator's limit
   * for idle transactions is raised to an hour, after which it still frees those of a frozen node.
   */
  private static final String OUTLAST_HANDLERS =
      Stream.of("idle", "idle_write", "idle_readonly")
          .map(kind -> kind + "_transaction_timeout")
          .map("%1$s = IF(@@%1$s = 0, 0, GREATEST(@@%1$s, 3600))"::formatted)
          .collect(Collectors.joining(", ", "SET ", ""));

  @Inject private UnpooledConnections database;

  private final Semaphore permits = new Semaphore(MAX_CONNECTIONS, true);
  private final Deque<IdleConnection> idle = new ConcurrentLinkedDeque<>();

  private record IdleConnection(Connection connection, Deadline end) {}

  /** Returns a connection without auto-commit. The caller must {@link #release} it. */
  Connection borrow() throws SQLException {
    acquire();
    try {
      for (IdleConnection kept = idle.pollFirst(); kept != null; kept = idle.pollFirst()) {
        if (kept.connection().isValid(VALIDATION_SECONDS)) {
          return kept.connection();
        }
        close(kept.connection());
      }
      return open();
    } catch (SQLException | RuntimeException failure) {
      permits.release();
      throw failure;
    }
  }

  /** Rolls back. If that fails, the database may have restarted, so no connection is kept. */
  void release(Connection connection) {
    try {
      connection.rollback();
      idle.addFirst(new IdleConnection(connection, Deadline.in(IDLE_TIMEOUT)));
    } catch (SQLException broken) {
      close(connection);
      closeAll();
    } finally {
      permits.release();
    }
  }

  void closeIdle() {
    closeIf(kept -> kept.end().isOver());
  }

  @PreDestroy
  void closeAll() {
    closeIf(kept -> true);
  }

  private void closeIf(Predicate<IdleConnection> condition) {
    for (IdleConnection kept : List.copyOf(idle)) {
      if (condition.test(kept) && idle.remove(kept)) {
        close(kept.connection());
      }
    }
  }

  private void acquire() {
    try {
      if (permits.tryAcquire(BORROW_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        return;
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    throw new RestanteException(
        ErrorCode.UNAVAILABLE,
        "%d transactions on this node have claims beside their own datasource. Nothing was changed. Try again, or give the MDBs fewer sessions."
            .formatted(MAX_CONNECTIONS));
  }

  private Connection open() throws SQLException {
    Connection connection = database.openOutsidePools();
    try (Statement setUp = connection.createStatement()) {
      setUp.execute(OUTLAST_HANDLERS);
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      connection.setAutoCommit(false);
      return connection;
    } catch (SQLException failure) {
      close(connection);
      throw failure;
    }
  }

  private static void close(Connection connection) {
    try {
      connection.close();
    } catch (SQLException broken) {
      LOG.debug("A connection of the inbox could not be closed.", broken);
    }
  }
}

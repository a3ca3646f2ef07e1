package io.restante.client.database;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;

/**
 * Runs the client's own transactions. They run on threads of this class, so they never join a JTA
 * or Spring transaction of the caller. Callers block, so each has at most one task in the queue.
 */
public final class Database implements AutoCloseable {
  private static final int POOLED_CONNECTIONS = 4;
  private static final int CLOSE_SECONDS = 30;

  private final Connections connections;
  private final ExecutorService threads;

  /** Statements on one connection. */
  public interface Work<T> {
    T run(Sql sql) throws SQLException;
  }

  private Database(Connections connections, int limit) {
    this.connections = connections;
    this.threads =
        Executors.newFixedThreadPool(
            limit,
            task -> {
              Thread thread = new Thread(task, "restante-database");
              thread.setDaemon(true);
              return thread;
            });
  }

  public static Database of(DataSource pool) {
    return new Database(new Connections.Pooled(pool), POOLED_CONNECTIONS);
  }

  public static Database of(Path file) {
    return new Database(new Connections.ToFile(file), 1);
  }

  /** Commits each statement by itself, so a process that stalls holds no lock. */
  public <T> T autoCommit(Work<T> work) {
    return run(true, work);
  }

  /**
   * Commits all statements or none. The first one must be a write, because SQLite does not wait for
   * its write lock after a read.
   */
  public <T> T transaction(Work<T> work) {
    return run(false, sql -> commit(sql, work));
  }

  /** Waits for the accepted work. A data source stays open. */
  @Override
  public synchronized void close() {
    if (!threads.isShutdown()) {
      threads.execute(connections::close);
      threads.shutdown();
    }
    try {
      threads.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private <T> T run(boolean autoCommit, Work<T> work) {
    try {
      return CompletableFuture.supplyAsync(() -> onConnection(autoCommit, work), threads).join();
    } catch (RejectedExecutionException closed) {
      throw new IllegalStateException("The database of the Restante client is closed.", closed);
    } catch (CompletionException failure) {
      throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
    }
  }

  private <T> T onConnection(boolean autoCommit, Work<T> work) {
    try {
      return connections.use(
          sql -> {
            boolean before = sql.connection().getAutoCommit();
            sql.connection().setAutoCommit(autoCommit);
            T result = work.run(sql);
            sql.connection().setAutoCommit(before);
            return result;
          });
    } catch (SQLException failure) {
      throw new DatabaseException(failure);
    }
  }

  private static <T> T commit(Sql sql, Work<T> work) throws SQLException {
    try {
      if (Dialect.of(sql.connection()) == Dialect.MARIADB) {
        // The gap locks of REPEATABLE READ would delay the inserts of the application.
        sql.execute("SET TRANSACTION ISOLATION LEVEL READ COMMITTED");
      }
      T result = work.run(sql);
      sql.connection().commit();
      return result;
    } catch (SQLException | RuntimeException | Error failure) {
      try {
        sql.connection().rollback();
      } catch (SQLException second) {
        failure.addSuppressed(second);
      }
      throw failure;
    }
  }
}

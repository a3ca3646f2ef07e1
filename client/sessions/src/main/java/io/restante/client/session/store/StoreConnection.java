package io.restante.client.session.store;

import io.restante.client.database.Sql;
import io.restante.client.database.Sql.RowReader;
import io.restante.error.ErrorCode;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The only connection of a store. A statement outside of a transaction is a transaction of its own.
 */
final class StoreConnection {
  /** Fair, so that a busy thread of the client cannot starve the application. */
  private final Lock lock = new ReentrantLock(true);

  private final Sql statements;

  StoreConnection(Connection connection) {
    this.statements = new Sql(connection);
  }

  /**
   * Uses SQL instead of JDBC's transactions, which miss the rollback of SQLite after a full disk.
   */
  <T, E extends Exception> T transaction(SessionStore.Work<T, E> work) throws E {
    lock.lock();
    try {
      update("BEGIN");
      T result = work.run();
      update("COMMIT");
      return result;
    } catch (Exception | Error failure) {
      rollBack(failure);
      throw failure;
    } finally {
      lock.unlock();
    }
  }

  int update(String sql, Object... values) {
    return locked(() -> statements.update(sql, values));
  }

  <T> List<T> list(String sql, RowReader<T> reader, Object... values) {
    return locked(() -> statements.list(sql, reader, values));
  }

  <T> Optional<T> find(String sql, RowReader<T> reader, Object... values) {
    return list(sql, reader, values).stream().findFirst();
  }

  long number(String sql, Object... values) {
    return locked(() -> statements.number(sql, values));
  }

  void close() {
    locked(
        () -> {
          statements.connection().close();
          return null;
        });
  }

  private void rollBack(Throwable failure) {
    try {
      update("ROLLBACK");
    } catch (StoreException alreadyEnded) {
      failure.addSuppressed(alreadyEnded);
    }
  }

  private <T> T locked(SessionStore.Work<T, SQLException> work) {
    lock.lock();
    try {
      return work.run();
    } catch (SQLException e) {
      throw new StoreException(
          ErrorCode.UNAVAILABLE,
          "The store cannot be used. Check that the client is open and that the disk has room.",
          e);
    } finally {
      lock.unlock();
    }
  }
}

package io.restante.test.failover;

import io.restante.test.durability.Clients;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes the busiest rows on a Galera server that is not the writer, and changes no value. So
 * transactions of the nodes fail their certification, at a statement or at the commit.
 */
final class Conflicts implements AutoCloseable {

  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final Map<String, String> COLUMNS =
      Map.of(
          "queue_counter", "stamp",
          "topic_counter", "generation",
          "topic_group", "retry_max_millis",
          "mailbox", "max_pending_bytes",
          "collection", "max_bytes",
          "schedule", "revision",
          "saga", "revision",
          "installation", "beat");

  private final Clients intruder = new Clients();

  Conflicts(GaleraServer other) {
    intruder.repeat(() -> COLUMNS.forEach((table, column) -> rewrite(other, table, column)));
  }

  /** Waits until the writer has aborted this number of further transactions. */
  void await(GaleraServer writer, int aborts) throws SQLException {
    long enough = aborts(writer) + aborts;
    intruder.await(() -> aborts(writer) >= enough);
  }

  @Override
  public void close() {
    intruder.finish();
  }

  private static long aborts(GaleraServer writer) throws SQLException {
    LockSupport.parkNanos(PAUSE.toNanos());
    return writer.counter("wsrep_local_bf_aborts") + writer.counter("wsrep_local_cert_failures");
  }

  private static void rewrite(GaleraServer server, String table, String column) {
    try (Connection connection = server.connect();
        Statement statement = connection.createStatement()) {
      connection.setAutoCommit(false);
      for (int step : new int[] {1, -1}) {
        statement.execute(
            "UPDATE restante.%s SET %2$s = %2$s + %3$d".formatted(table, column, step));
      }
      connection.commit();
    } catch (SQLTransactionRollbackException lost) {
      // A transaction of a node has won this conflict.
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    LockSupport.parkNanos(PAUSE.toNanos());
  }
}

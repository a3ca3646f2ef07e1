package io.restante.bench.queue;

import io.restante.bench.Texts;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;

/**
 * A session of a plain JDBC program. It processes one message at a time, with its own connection.
 */
abstract class JdbcQueueSession implements QueueSession {
  final Clock clock = Clock.systemUTC();
  final byte[] body = Texts.ascii(QueueSystem.TEXT);
  final Connection connection;

  JdbcQueueSession(Connection connection) {
    this.connection = connection;
  }

  /** Stores a message and commits. */
  abstract void store() throws SQLException;

  /**
   * Leases a message and commits, then acknowledges it and commits. Returns false if there is no
   * message.
   */
  abstract boolean takeAndAck() throws SQLException;

  @Override
  public final void enqueue() {
    try {
      store();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public final int receiveAndAck(int limit) {
    if (limit != 1) {
      throw new IllegalArgumentException("This system receives one message at a time.");
    }
    try {
      return takeAndAck() ? 1 : 0;
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public final void close() {
    try {
      connection.close();
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }
}

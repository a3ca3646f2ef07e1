package io.restante.test.transfer.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.OwnServer;
import io.restante.test.queue.RestQueue;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * A gate inside a transaction that has written a message, but has not committed. A trigger waits
 * for a named lock, which the test holds.
 */
final class CommitGate implements Gate {
  private static final String TRIGGER =
      """
      CREATE TRIGGER gate AFTER %s ON queue_message FOR EACH ROW
        IF NEW.queue_id = %d AND %s THEN DO GET_LOCK('gate', 120), RELEASE_LOCK('gate'); END IF
      """;

  private final OwnServer server;
  private final Connection holder;

  private CommitGate(OwnServer server, RestQueue queue, String event, String condition)
      throws SQLException {
    this.server = server;
    this.holder = server.openDatabase();
    assertThat(select("SELECT GET_LOCK('gate', 10)")).isOne();
    long id = select("SELECT id FROM queue WHERE name = '" + queue.name() + "'");
    server.executeBesideTheNodes(TRIGGER.formatted(event, id, condition));
  }

  /** Holds the next transaction that stores a message in the queue. */
  static Gate storing(OwnServer server, RestQueue queue) throws SQLException {
    return new CommitGate(server, queue, "INSERT", "TRUE");
  }

  /** Holds the next transaction that acknowledges a message of the queue. */
  static Gate acknowledging(OwnServer server, RestQueue queue) throws SQLException {
    return new CommitGate(server, queue, "UPDATE", "NEW.state = 3");
  }

  @Override
  public boolean isReached() throws SQLException {
    return select("SELECT COUNT(*) FROM information_schema.processlist WHERE state = 'User lock'")
        > 0;
  }

  @Override
  public void open() throws SQLException {
    holder.close();
    server.executeBesideTheNodes("DROP TRIGGER gate");
  }

  private long select(String sql) throws SQLException {
    try (Statement statement = holder.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      row.next();
      return row.getLong(1);
    }
  }
}

package io.restante.test.encryption;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.harness.Management;
import io.restante.test.harness.OwnServer;
import io.restante.test.start.Timers;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

/** The re-encryption of a server after a change of keys, and the rows that show its progress. */
final class Reencryption implements AutoCloseable {
  private final OwnServer own;
  private final Connection holder;

  Reencryption(OwnServer own) throws SQLException {
    this.own = own;
    holder = own.openDatabase();
  }

  /** Moves back the times at which nodes last used a key and last searched for its rows. */
  void passTime(String interval) throws SQLException {
    execute(
        "UPDATE encryption_key_use SET confirmed_at = confirmed_at - INTERVAL %1$s,"
                .formatted(interval)
            + " pass_began_at = pass_began_at - INTERVAL %s".formatted(interval));
  }

  void runOn(int node) {
    try (Management management = own.management(node)) {
      Timers.trigger(management, "encrypt bodies with the current key");
    }
  }

  /**
   * Runs the re-encryption on node 0, and waits for the end of all passes. A triggered run skips a
   * table if a scheduled run is working on it. The locking read waits for a batch of that run.
   */
  void complete() {
    runOn(0);
    await()
        .atMost(Duration.ofSeconds(60))
        .until(
            () -> {
              boolean ended = number("SELECT SUM(in_pass) FROM encryption_key_use FOR UPDATE") == 0;
              if (!ended) {
                // The scheduled run may have skipped the row that this read has locked.
                runOn(0);
              }
              return ended;
            });
  }

  /** Makes the re-encryption of this sequence wait until {@link #resume}. */
  void holdAt(int sequence) throws SQLException {
    try (Statement statement = holder.createStatement()) {
      statement.execute("DROP TRIGGER IF EXISTS hold");
      statement.execute("DO GET_LOCK('held', 1)");
      statement.execute(
          "CREATE TRIGGER hold BEFORE UPDATE ON envelope FOR EACH ROW IF NEW.encryption_key <>"
              + " OLD.encryption_key AND OLD.sequence = %d THEN DO GET_LOCK('held', 600); END IF"
                  .formatted(sequence));
    }
  }

  /**
   * Lets the re-encryption continue. Returns when its transaction has ended, because {@code DROP
   * TRIGGER} waits for that.
   */
  void resume() throws SQLException {
    try (Statement statement = holder.createStatement()) {
      statement.execute("DO RELEASE_LOCK('held')");
      statement.execute("DROP TRIGGER hold");
    }
  }

  void execute(String sql) throws SQLException {
    try (Connection connection = own.openDatabase();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  long number(String sql) throws SQLException {
    try (Connection connection = own.openDatabase();
        Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(sql)) {
      assertThat(row.next()).as(sql).isTrue();
      return row.getLong(1);
    }
  }

  @Override
  public void close() throws SQLException {
    holder.close();
  }
}

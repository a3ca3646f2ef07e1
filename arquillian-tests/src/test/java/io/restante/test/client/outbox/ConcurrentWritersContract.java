package io.restante.test.client.outbox;

import static io.restante.test.client.outbox.Outboxes.awaitTransfers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.client.outbox.Outbox;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;

/** The behavior of an outbox on a database that allows several open write transactions. */
abstract class ConcurrentWritersContract extends ReplaceKeysContract {
  /** Returns the same database, for a user who may only read and write the rows of its tables. */
  abstract ApplicationDatabase withoutDdlRights() throws SQLException;

  @Test
  void aUserWithoutDdlRightsStartsOnFinishedTables() throws SQLException {
    assertThatThrownBy(() -> withoutDdlRights().outbox(client).start())
        .hasMessageContaining("run the scripts of the outbox as another user");
    outbox().start().close();

    Outbox outbox = withoutDdlRights().outbox(client).start();
    outbox.send(message("a"));

    awaitTransfers(outbox);
    assertThat(queue.drain()).containsExactly("a");
  }

  @Test
  void anOpenTransactionDelaysNoOtherItemAndIsNotSkipped() throws SQLException {
    Outbox outbox = outbox().start();
    try (Connection slow = database.begin()) {
      outbox.send(slow, message("late"));
      commit(outbox, message("a"), message("b"));
      awaitTransfers(outbox);
      slow.commit();
    }
    awaitTransfers(outbox);
    assertThat(queue.drain()).containsExactly("a", "b", "late");
  }

  /** If a statement names nearly all rows of a table, a database may prefer to scan it. */
  @Test
  void anOpenTransactionBetweenTheRowsOfAFullBatchDoesNotDelayThem() throws SQLException {
    Outbox outbox = outbox().start();
    try (Connection slow = database.begin();
        Connection fast = database.begin()) {
      for (int i = 0; i < 102; i++) {
        outbox.send(i == 50 || i == 101 ? slow : fast, message("m" + i));
      }
      fast.commit();
      awaitTransfers(outbox);
      slow.rollback();
    }
    assertThat(queue.drain()).hasSize(100);
  }
}

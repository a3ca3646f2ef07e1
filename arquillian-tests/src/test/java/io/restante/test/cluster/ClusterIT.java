package io.restante.test.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.restante.test.harness.OnTwoNodes;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Isolated;

/** The contracts of two nodes with one database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@OnTwoNodes
@Isolated
class ClusterIT
    implements SharedMailboxContract,
        OneOutcomeContract,
        PropagationContract,
        SweepContract,
        RetentionContract,
        RepetitionContract {

  private final Cluster cluster = Cluster.running();

  @Override
  public Cluster cluster() {
    return cluster;
  }

  /** The error is rare at READ COMMITTED, because each statement has its own snapshot. */
  @Test
  void databaseRefusesToLockARowThatChangedSinceTheSnapshot() throws SQLException {
    String row = "WHERE name = 'main'";
    try (Connection reader = cluster.openDatabase();
        Statement statement = reader.createStatement()) {
      reader.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
      reader.setAutoCommit(false);
      statement.execute("SELECT * FROM domain " + row);
      cluster.execute("UPDATE domain SET created_at = created_at - INTERVAL 1 SECOND " + row);

      assertThatThrownBy(() -> statement.execute("SELECT * FROM domain " + row + " FOR UPDATE"))
          .isInstanceOfSatisfying(
              SQLException.class,
              e -> assertThat(e.getErrorCode()).isEqualTo(RepetitionContract.RECORD_CHANGED));
      reader.rollback();
    }
  }
}

package io.restante.driver;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLTransactionRollbackException;
import java.util.Objects;
import java.util.Set;
import org.mariadb.jdbc.Configuration;
import org.mariadb.jdbc.Connection;
import org.mariadb.jdbc.client.Client;
import org.mariadb.jdbc.client.util.ClosableLock;

/**
 * A connection whose failed commit says by its state whether the transaction was rolled back.
 *
 * <p>The pool reports a failed commit as a rollback, unless {@link FatalErrors} finds the error
 * fatal. But Galera can store a transaction whose commit fails, for example with 1180 after the
 * loss of its quorum. So a failed commit has an unknown outcome, unless its error proves a
 * rollback.
 */
class CommitCheckingConnection extends Connection {
  /** The state of standard SQL for "transaction resolution unknown". */
  static final String UNKNOWN = "08007";

  /** The state of standard SQL for "transaction rollback". */
  static final String ROLLED_BACK = "40000";

  /**
   * The server finds these before it commits or replicates: a conflict or a failed certification
   * (1020, 1213), a lock of a backup (1205), and a server that takes no writes.
   */
  private static final Set<Integer> ROLLBACK_ERRORS =
      Set.of(1020, 1205, 1213, 1290, 1665, 1792, 1836);

  CommitCheckingConnection(Configuration host, ClosableLock lock, Client client) {
    super(host, lock, client);
  }

  @Override
  public void commit() throws SQLException {
    try {
      super.commit();
    } catch (SQLException failure) {
      throw withOutcome(failure);
    }
  }

  /** Returns the error of a commit with a state that begins with 40 or with 08. */
  static SQLException withOutcome(SQLException failure) {
    int number = failure.getErrorCode();
    String state = String.valueOf(failure.getSQLState());
    if (ROLLBACK_ERRORS.contains(number)) {
      return state.startsWith("40")
          ? failure
          : new SQLTransactionRollbackException(failure.getMessage(), ROLLED_BACK, number, failure);
    }
    return state.startsWith("08")
        ? failure
        : new SQLNonTransientConnectionException(
            "The commit has failed, and the transaction may be stored: "
                + Objects.toString(failure.getMessage(), failure.toString()),
            UNKNOWN,
            number,
            failure);
  }
}

package io.restante.transaction.lastresource.table;

import io.restante.platform.config.ProcessState;
import io.restante.platform.time.Deadline;
import jakarta.resource.ResourceException;
import jakarta.resource.spi.ManagedConnection;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jboss.logging.Logger;

/**
 * Keeps an XA datasource from ending a commit in two phases with another outcome than the other
 * resources (ADR 93). Two drivers need this:
 *
 * <ul>
 *   <li>PostgreSQL's reports a successful preparation for a transaction that an error has aborted.
 *   <li>MariaDB's gives a lost connection no XA code. Narayana would report a heuristic outcome,
 *       and leave the branch prepared for an operator. So this class stands between the server and
 *       the connection for the end of one transaction.
 * </ul>
 */
public final class TwoPhaseCheck {
  private static final Logger LOG = Logger.getLogger(TwoPhaseCheck.class);
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final int NO_CODE = 0;

  private final ServerInternals.XaDelegate delegate;
  private final ServerInternals.PooledDatasource datasource;
  private volatile Runnable removal = () -> {};

  TwoPhaseCheck(ServerInternals.XaDelegate delegate, ServerInternals.PooledDatasource datasource) {
    this.delegate = delegate;
    this.datasource = datasource;
  }

  /**
   * Begins to check, in the thread's transaction.
   *
   * @throws DecisionFailure if the transaction must roll back
   */
  public void install() {
    requireNotAborted();
    removal = delegate.intercept(this::call);
  }

  /** Ends the check, so that the pool keeps no object of this deployment. */
  public void remove() {
    removal.run();
  }

  private void requireNotAborted() {
    try (Connection handle = datasource.ofTransaction()) {
      if (SqlDialect.of(handle) == SqlDialect.POSTGRESQL) {
        var unused = new SqlSession(handle, SqlDialect.POSTGRESQL, 0).column("SELECT 1", 0);
      }
    } catch (SQLException failure) {
      throw DecisionFailure.ofRollback(datasource.name(), failure)
          .orElseGet(() -> DecisionFailure.unavailable(datasource.name(), failure));
    }
  }

  private Object call(XAResource original, Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("commit") || method.getName().equals("rollback")) {
      remove();
    }
    try {
      return method.invoke(original, arguments);
    } catch (InvocationTargetException thrown) {
      if (!(thrown.getCause() instanceof XAException failure) || failure.errorCode != NO_CODE) {
        throw thrown.getCause();
      }
      switch (method.getName()) {
        // The transaction then rolls back, and so does the recovery with a prepared branch.
        case "end", "prepare" -> failure.errorCode = XAException.XAER_RMFAIL;
        case "commit" -> {
          if (!(boolean) arguments[1] && repeatCommit((Xid) arguments[0])) {
            return null;
          }
        }
        default -> {}
      }
      throw failure;
    }
  }

  /** Returns false if the branch may still be prepared. It then stays in the server's log. */
  private boolean repeatCommit(Xid branch) {
    LOG.warnf(
        "%s has lost its connection in the second phase of a commit. The node repeats the commit.",
        datasource.name());
    Deadline deadline = Deadline.in(TIMEOUT);
    while (!commit(branch)) {
      if (deadline.isOver()
          || ProcessState.isSuspended()
          || Thread.currentThread().isInterrupted()) {
        LOG.errorf(
            "A committed transaction may still be prepared in %s. Run XA RECOVER and XA COMMIT there.",
            datasource.name());
        return false;
      }
      LockSupport.parkNanos(RETRY_DELAY.toNanos());
    }
    return true;
  }

  private boolean commit(Xid branch) {
    try {
      ManagedConnection connection = datasource.openManaged();
      try {
        return commit(connection.getXAResource(), branch);
      } finally {
        connection.destroy();
      }
    } catch (ResourceException | XAException failure) {
      LOG.debug("The second phase has failed again.", failure);
      return false;
    }
  }

  /**
   * MariaDB refuses a branch that has ended, that has no changes, or that its old session still
   * holds. Only the last one is still listed.
   */
  private static boolean commit(XAResource database, Xid branch) throws XAException {
    try {
      database.commit(branch, false);
      return true;
    } catch (XAException refusal) {
      if (refusal.errorCode == NO_CODE) {
        throw refusal;
      }
      return Stream.of(database.recover(XAResource.TMSTARTRSCAN | XAResource.TMENDRSCAN))
          .noneMatch(
              prepared ->
                  Arrays.equals(prepared.getGlobalTransactionId(), branch.getGlobalTransactionId())
                      && Arrays.equals(prepared.getBranchQualifier(), branch.getBranchQualifier()));
    }
  }
}

package io.restante.platform.database;

import jakarta.resource.ResourceException;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.SystemException;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;

/** Classifies failures of the database by what they mean for the transaction. */
public final class DatabaseErrors {
  private static final int DUPLICATE_KEY = 1062;
  private static final int PARENT_DELETED = 1452;
  private static final int RECORD_CHANGED = 1020;
  private static final int LOCK_WAIT_TIMEOUT = 1205;
  private static final int DEADLOCK = 1213;
  private static final int ERROR_DURING_COMMIT = 1180;
  private static final int NEEDS_PREPARATION = 1615;

  /** The driver's state for a statement or a commit after the end of its transaction. */
  private static final String ROLLED_BACK = "40000";

  /**
   * Errors after which the transaction is repeated. Two of them are errors of the data, but another
   * transaction has caused them:
   *
   * <ul>
   *   <li>Duplicate key: the other transaction has stored the same row. The repetition finds it.
   *   <li>Missing parent row: the other transaction has deleted the resource. The repetition fails
   *       with NOT_FOUND.
   * </ul>
   */
  private static final Set<Integer> REPEATABLE =
      Set.of(DEADLOCK, RECORD_CHANGED, LOCK_WAIT_TIMEOUT, DUPLICATE_KEY, PARENT_DELETED);

  /**
   * The server's option read_only, a binary log of statements, a transaction that may only read,
   * and InnoDB's read-only mode.
   */
  private static final Set<Integer> READ_ONLY = Set.of(1290, 1665, 1792, 1836);

  /**
   * A file cannot be written, the disk is full, a file or the binary log cannot be written, the
   * table or its tablespace is full, a temporary file cannot be written.
   */
  private static final Set<Integer> FULL = Set.of(3, 1021, 1026, 1114, 1878);

  /** No memory, no thread for a connection, the server stops, the connection was ended. */
  private static final Set<Integer> EXHAUSTED_OR_STOPPING = Set.of(1037, 1041, 1135, 1053, 1927);

  /**
   * Wrong rights on the database, wrong user or password, unknown database, refused host, user
   * without a password login.
   */
  private static final Set<Integer> LOGIN_REFUSED = Set.of(1044, 1045, 1049, 1130, 1698);

  /** InnoDB reports a full disk by this number of the operating system. */
  private static final String NO_SPACE_LEFT = "error 28 ";

  private DatabaseErrors() {}

  public static boolean isDeadlock(Throwable failure) {
    return sqlErrors(failure).anyMatch(e -> e.getErrorCode() == DEADLOCK);
  }

  /** Returns true if the transaction was rolled back, and may succeed when it is repeated. */
  public static boolean isRepeatable(Throwable failure) {
    return sqlErrors(failure)
        .anyMatch(e -> REPEATABLE.contains(e.getErrorCode()) || "40001".equals(e.getSQLState()));
  }

  /**
   * Returns true if a prepared bulk insert failed because its table was altered or rebuilt after
   * the preparation. MariaDB 11.4.5 then fails each time, with an error without a number. MariaDB
   * 10.11.19 fails a bulk update with 1615. The driver refuses the next statement if the error has
   * ended the transaction.
   */
  static boolean isOfChangedTable(SQLException failure) {
    return failure.getErrorCode() == NEEDS_PREPARATION
        || (failure.getErrorCode() == 0 && "HY000".equals(failure.getSQLState()));
  }

  public static boolean isLockWaitTimeout(Throwable failure) {
    return sqlErrors(failure).anyMatch(e -> e.getErrorCode() == LOCK_WAIT_TIMEOUT);
  }

  /**
   * Returns true if the database accepts no writes at all at the moment: it cannot be reached, is
   * stopping, read-only or full.
   */
  public static boolean isOfWholeDatabase(Throwable failure) {
    return isConnectionFailure(failure)
        || isReadOnly(failure)
        || sqlErrors(failure).anyMatch(DatabaseErrors::isExhausted);
  }

  /** Returns true if an administrator must correct the database's name, the user or its rights. */
  public static boolean isLoginRefused(Throwable failure) {
    return sqlErrors(failure).anyMatch(e -> LOGIN_REFUSED.contains(e.getErrorCode()));
  }

  /** Returns true if a later attempt may succeed, without an act of an administrator. */
  public static boolean mayPass(Throwable failure) {
    return !isLoginRefused(failure) && (isOfWholeDatabase(failure) || isRepeatable(failure));
  }

  /**
   * Returns the message of the innermost SQL error, without the number of the connection. If there
   * is no SQL error, returns the message of the failure. The message may contain data.
   */
  public static String message(Throwable failure) {
    return rootCause(failure)
        .map(error -> messageOf(error).replaceFirst("^\\(conn=\\d+\\) ", ""))
        .orElseGet(() -> messageOf(failure));
  }

  /** Returns the message of a failure, or the name of its class if it has none. */
  public static String messageOf(Throwable failure) {
    return Objects.requireNonNullElseGet(failure.getMessage(), failure::toString);
  }

  /** Returns the number of the innermost SQL error, or 0 if there is none. */
  public static int number(Throwable failure) {
    return rootCause(failure).map(SQLException::getErrorCode).orElse(0);
  }

  /**
   * Returns true if the database is read-only. If a commit fails for this reason, the transaction
   * was rolled back.
   */
  public static boolean isReadOnly(Throwable failure) {
    return sqlErrors(failure).anyMatch(e -> READ_ONLY.contains(e.getErrorCode()));
  }

  /**
   * Returns true if the transaction has refused a connection. It takes only one that is not XA. The
   * pool says this only by the number of its message.
   */
  public static boolean isOfSecondDatasource(Throwable failure) {
    return causes(failure)
        .anyMatch(cause -> String.valueOf(cause.getMessage()).startsWith("IJ000461"));
  }

  /** Returns true if there was no connection, or if it was lost. */
  private static boolean isConnectionFailure(Throwable failure) {
    return causes(failure).anyMatch(ResourceException.class::isInstance)
        || sqlErrors(failure)
            .anyMatch(e -> e.getSQLState() != null && e.getSQLState().startsWith("08"));
  }

  private static boolean isExhausted(SQLException error) {
    return FULL.contains(error.getErrorCode())
        || EXHAUSTED_OR_STOPPING.contains(error.getErrorCode())
        || String.valueOf(error.getMessage()).contains(NO_SPACE_LEFT);
  }

  /** Returns true if the cause is an error of the database. */
  public static boolean isOfDatabase(Throwable failure) {
    return rootCause(failure).isPresent();
  }

  /** Returns true if the database has failed for a reason other than the data. */
  public static boolean isUnavailable(Throwable failure) {
    return isOfDatabase(failure) && (isRepeatable(failure) || !isOfData(failure));
  }

  /** Returns true for invalid values, a violated constraint, or an error of a trigger. */
  private static boolean isOfData(Throwable failure) {
    return sqlErrors(failure)
        .anyMatch(e -> e.getSQLState() != null && e.getSQLState().matches("(22|23|45).*"));
  }

  /**
   * Returns true if a commit has failed, and its error does not prove a rollback. For example,
   * Galera can store a transaction whose server has lost the quorum during the commit.
   */
  public static boolean isUnknownOutcome(Throwable failure) {
    return causes(failure).anyMatch(DatabaseErrors::isOfCommit) && !provesRollback(failure);
  }

  /** Returns true if a commit that has failed with this error has stored nothing. */
  public static boolean provesRollback(Throwable failure) {
    return isRepeatable(failure) || isReadOnly(failure) || isAfterRollback(failure);
  }

  /** Returns true if the work has continued after an error that had rolled its transaction back. */
  public static boolean isAfterRollback(Throwable failure) {
    return !isReadOnly(failure)
        && sqlErrors(failure).anyMatch(e -> ROLLED_BACK.equals(e.getSQLState()));
  }

  /**
   * A datasource with another sorter reports most failed commits as {@code XA_RBROLLBACK}. Beside
   * an XA resource, only {@code XAER_RMFAIL} shows the doubt. A statement with auto-commit shows
   * its commit only by its error.
   */
  private static boolean isOfCommit(Throwable cause) {
    return cause instanceof HeuristicMixedException
        || cause instanceof HeuristicRollbackException
        || cause instanceof SystemException
        || (cause instanceof XAException xa
            && (xa.errorCode == XAException.XA_RBROLLBACK
                || xa.errorCode == XAException.XAER_RMFAIL))
        || (cause instanceof SQLException sql && sql.getErrorCode() == ERROR_DURING_COMMIT);
  }

  /**
   * Returns the innermost SQL error. The others may be wrappers of the server's pool, without a
   * number. Its message may contain data, so only its number and state may be logged.
   */
  public static Optional<SQLException> rootCause(Throwable failure) {
    return sqlErrors(failure).reduce((above, below) -> below.getSQLState() == null ? above : below);
  }

  private static Stream<SQLException> sqlErrors(Throwable failure) {
    return causes(failure).filter(SQLException.class::isInstance).map(SQLException.class::cast);
  }

  /**
   * Returns the failure and all its causes, each once, even if they refer to each other in a
   * circle. Includes suppressed exceptions, because the transaction manager adds the error of a
   * commit as one.
   */
  public static Stream<Throwable> causes(Throwable failure) {
    Set<Throwable> found = new LinkedHashSet<>();
    collect(failure, found);
    return found.stream();
  }

  private static void collect(Throwable failure, Set<Throwable> found) {
    if (failure != null && found.add(failure)) {
      Stream.of(failure.getSuppressed()).forEach(suppressed -> collect(suppressed, found));
      collect(failure.getCause(), found);
    }
  }
}

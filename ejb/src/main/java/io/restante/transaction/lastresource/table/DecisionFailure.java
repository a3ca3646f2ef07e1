package io.restante.transaction.lastresource.table;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.DatabaseErrors;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A failure of the database that acts as logging last resource. Its code is UNAVAILABLE in an
 * outage.
 */
public final class DecisionFailure extends RestanteException {
  /** The SQL state of a commit whose answer proves nothing. */
  static final String UNKNOWN_OUTCOME = "08007";

  private static final long serialVersionUID = 1L;

  /** Classes of SQL states: connections, logins, resources, shutdowns, system errors and kills. */
  private static final List<String> OUTAGE_STATE_CLASSES =
      List.of("08", "28", "53", "57", "58", "70");

  /** MariaDB and MySQL have only the general state for a server that is full or read-only. */
  private static final Set<Integer> GENERAL_OUTAGES = Set.of(1021, 1040, 1114, 1290, 1836);

  /** SQL Server's numbers for a full filegroup, and for a log that is unavailable or full. */
  private static final Set<Integer> SQL_SERVER_OUTAGES = Set.of(1101, 1105, 9001, 9002);

  private static final int SQL_SERVER_READ_ONLY = 3906;

  /** Oracle's errors for a stuck archiver, and for no room for a table, an index or undo. */
  private static final List<String> ORACLE_OUTAGES =
      List.of("ORA-00257", "ORA-01653", "ORA-01654", "ORA-30036");

  /**
   * The states of a statement in a transaction that an earlier error has ended: on PostgreSQL, with
   * MariaDB's XA, and with the driver {@code restante}.
   */
  private static final Set<String> AFTER_ROLLBACK_STATES = Set.of("25P02", "XAE07", "40000");

  /** Of PostgreSQL; of MariaDB, MySQL and H2; two more of H2; of SQL Server; of Db2. */
  private static final Set<String> MISSING_TABLE_STATES =
      Set.of("42P01", "42S02", "42S03", "42S04", "S0002", "42704");

  DecisionFailure(ErrorCode code, String text, Throwable cause) {
    super(code, text, null, cause);
  }

  public static DecisionFailure outage(String text) {
    return new DecisionFailure(ErrorCode.UNAVAILABLE, text, null);
  }

  /** The text of the database may be shown, because these statements have no part of a message. */
  static DecisionFailure of(String datasource, SQLException failure) {
    return isOutage(failure)
        ? unavailable(datasource, failure)
        : new DecisionFailure(
            ErrorCode.UNSUPPORTED_CAPABILITY,
            "The table restante_decision of %s cannot be used: %s."
                .formatted(datasource, describe(failure)),
            failure);
  }

  /**
   * Returns the failure of a transaction that the database has rolled back, through no fault of the
   * table. It omits the causes, because a driver adds the application's error, which may quote a
   * body.
   */
  static Optional<DecisionFailure> ofRollback(String datasource, SQLException failure) {
    String state = stateOf(failure);
    if (AFTER_ROLLBACK_STATES.contains(state) && !DatabaseErrors.isReadOnly(failure)) {
      return Optional.of(
          new DecisionFailure(
              ErrorCode.UNSUPPORTED_CAPABILITY,
              "The commit on %s has failed. %s"
                  .formatted(datasource, DecidingTransaction.CONTINUED_AFTER_ROLLBACK),
              new SQLException("The transaction is rolled back", "40000")));
    }
    return state.equals("40001")
        ? Optional.of(
            new DecisionFailure(
                ErrorCode.UNSUPPORTED_CAPABILITY,
                "The database of %s has rolled the transaction back, because it conflicts with another one. Try again."
                    .formatted(datasource),
                failure))
        : Optional.empty();
  }

  static DecisionFailure unavailable(String datasource, Throwable failure) {
    return new DecisionFailure(
        ErrorCode.UNAVAILABLE,
        "The database of %s is unavailable: %s.".formatted(datasource, describe(failure)),
        failure);
  }

  /** Returns true if a database, of any vendor, has failed through no fault of the transaction. */
  public static boolean isOutage(Throwable failure) {
    return DatabaseErrors.causes(failure)
        .anyMatch(
            cause ->
                cause instanceof IOException
                    || cause instanceof SQLRecoverableException
                    || cause instanceof SQLTransientConnectionException
                    || cause instanceof SQLNonTransientConnectionException
                    || (cause instanceof SQLException error && hasStateOfOutage(error)));
  }

  /** Returns true if the database has answered that it has no such table. */
  static boolean isOfMissingTable(Throwable failure) {
    return DatabaseErrors.rootCause(failure)
        .filter(
            error ->
                MISSING_TABLE_STATES.contains(stateOf(error))
                    || DatabaseErrors.messageOf(error).startsWith("ORA-00942"))
        .isPresent();
  }

  /** Returns true if the server or the transaction may not write. */
  static boolean isReadOnly(Throwable failure) {
    return DatabaseErrors.isReadOnly(failure)
        || DatabaseErrors.rootCause(failure)
            .filter(
                error ->
                    stateOf(error).equals("25006")
                        || sqlServerNumber(error) == SQL_SERVER_READ_ONLY)
            .isPresent();
  }

  private static boolean hasStateOfOutage(SQLException error) {
    String state = stateOf(error);
    return OUTAGE_STATE_CLASSES.stream().anyMatch(state::startsWith)
        || (state.equals("HY000") && GENERAL_OUTAGES.contains(error.getErrorCode()))
        || SQL_SERVER_OUTAGES.contains(sqlServerNumber(error))
        || ORACLE_OUTAGES.stream().anyMatch(String.valueOf(error.getMessage())::startsWith);
  }

  /** Returns 0 for other vendors. Most states of SQL Server's driver are S0 and a serial number. */
  private static int sqlServerNumber(SQLException error) {
    return stateOf(error).startsWith("S0") ? error.getErrorCode() : 0;
  }

  private static String stateOf(SQLException error) {
    return Objects.toString(error.getSQLState(), "");
  }

  /** Leaves out the number of the session, so that equal failures have one text. */
  private static String describe(Throwable failure) {
    String text =
        DatabaseErrors.rootCause(failure)
            .map(SQLException::getMessage)
            .orElseGet(failure::toString);
    return text.lines().findFirst().orElse("").replaceAll("^\\(conn=-?\\d+\\) |[.:]$", "");
  }
}

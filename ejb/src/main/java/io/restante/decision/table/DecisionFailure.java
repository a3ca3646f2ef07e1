package io.restante.decision.table;

import io.restante.database.DatabaseErrors;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientConnectionException;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** A failure of the database that decides a commit. Its code is UNAVAILABLE in an outage. */
public final class DecisionFailure extends RestanteException {
  private static final long serialVersionUID = 1L;

  /** Classes of SQL states: connections, logins, resources, shutdowns, system errors and kills. */
  private static final List<String> OUTAGES = List.of("08", "28", "53", "57", "58", "70");

  /** MariaDB and MySQL have only the general state for a server that is full or read-only. */
  private static final Set<Integer> GENERAL_OUTAGES = Set.of(1021, 1040, 1114, 1290, 1836);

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

  private static boolean hasStateOfOutage(SQLException error) {
    String state = Objects.toString(error.getSQLState(), "");
    return OUTAGES.stream().anyMatch(state::startsWith)
        || (state.equals("HY000") && GENERAL_OUTAGES.contains(error.getErrorCode()));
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

package io.restante.client.database;

import java.sql.SQLException;

/** A failure of the application's database. If a commit has failed, its outcome is unknown. */
public final class DatabaseException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  DatabaseException(SQLException cause) {
    super(describe(cause), cause);
  }

  private static String describe(SQLException cause) {
    return String.valueOf(cause.getMessage()).contains("SQLITE_BUSY")
        ? "Another transaction has locked the SQLite file of the outbox."
            + " If it is your own, pass its connection to send, or end it before the call."
        : "The database of the Restante client has failed. Check the cause, and repeat the call.";
  }
}

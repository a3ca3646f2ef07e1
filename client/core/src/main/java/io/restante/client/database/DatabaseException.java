package io.restante.client.database;

import java.sql.SQLException;

/** A failure of the application's database. If a commit has failed, its outcome is unknown. */
public final class DatabaseException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  DatabaseException(SQLException cause) {
    super(
        "The database of the Restante client has failed. Check the cause, and repeat the call.",
        cause);
  }
}

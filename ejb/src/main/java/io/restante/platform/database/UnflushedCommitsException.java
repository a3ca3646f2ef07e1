package io.restante.platform.database;

import java.sql.SQLException;

/**
 * Refuses a write, because a crash of the database could lose it. It has the number of a read-only
 * server, so that each caller treats it as an outage that has changed nothing.
 */
public final class UnflushedCommitsException extends SQLException {
  private static final long serialVersionUID = 1L;
  private static final int READ_ONLY = 1290;

  /**
   * @param remedy see {@link FlushCheck#remedy}
   */
  public UnflushedCommitsException(String remedy) {
    super(describe(remedy), "HY000", READ_ONLY);
  }

  /** Returns the cause and the remedy, for errors and the log. */
  public static String describe(String remedy) {
    return ("The database does not flush each commit, so a crash would lose confirmed writes. An"
            + " administrator must run \"%s\", and set the same in MariaDB's configuration file.")
        .formatted(remedy);
  }
}

package io.restante.platform.database;

import java.sql.SQLException;

/**
 * The reason for which this node writes nothing to a database that would accept it.
 *
 * @param state a few words for the readiness check
 * @param explanation the cause and the remedy. Clients get this text, so it names no host
 */
public record WriteRefusal(String state, String explanation) {
  private static final int READ_ONLY = 1290;

  /** The locks of this node would not hold against those of the other nodes. */
  public static final WriteRefusal OTHER_SERVER =
      new WriteRefusal(
          "another node uses another database server",
          "Another node uses another database server, and row locks do not reach across servers."
              + " An administrator must lead all nodes to one server.");

  /**
   * Returns the refusal for a database that could lose a confirmed write in a crash.
   *
   * @param remedy see {@link FlushCheck#remedy}
   */
  public static WriteRefusal unflushed(String remedy) {
    return new WriteRefusal(
        "commits are not flushed: " + remedy,
        ("The database does not flush each commit, so a crash would lose confirmed writes. An"
                + " administrator must run \"%s\", and set the same in MariaDB's configuration file.")
            .formatted(remedy));
  }

  /**
   * The error of a refused write. It has the number of a read-only server, so that each caller
   * treats it as an outage that has changed nothing.
   */
  public static final class RefusedException extends SQLException {
    private static final long serialVersionUID = 1L;

    public RefusedException(WriteRefusal refusal) {
      super(refusal.explanation(), "HY000", READ_ONLY);
    }
  }
}

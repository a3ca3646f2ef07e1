package io.restante.engine.prepared;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.ResultRow;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;

/**
 * Identifies a prepared commit, and the database that has its outcome. A prepared commit is the
 * first phase of the logging last resource protocol: the sends and acknowledgements of an
 * application are stored, but take effect only if its transaction commits.
 *
 * @param datasource the JNDI name
 * @param database the random id in its table of decisions
 * @param node the name of the node that has prepared the commit
 * @param process null, unless the database is in the memory of a process
 * @param isRestored whether it was prepared before a restore of Restante's database
 * @param marker the id of a row that tells its database from earlier copies. Null on {@code
 *     RestanteDS}, and for a commit of release 5
 * @param table the names of its database and its table of decisions, which tell the database from a
 *     copy with another name. Null on {@code RestanteDS}, and for a commit of release 5 or 6
 */
public record PreparedCommit(
    CommitId id,
    String datasource,
    String database,
    String node,
    ServerProcess process,
    boolean isRestored,
    CommitId marker,
    String table) {
  private static final Duration MAX_AGE = Duration.ofMinutes(5);

  public PreparedCommit(
      CommitId id,
      String datasource,
      String database,
      String node,
      ServerProcess process,
      boolean isRestored) {
    this(id, datasource, database, node, process, isRestored, null, null);
  }

  public PreparedCommit withMarker(CommitId row) {
    return new PreparedCommit(id, datasource, database, node, process, isRestored, row, table);
  }

  /**
   * Refuses to store a commit that is five minutes old. The deletion of old decisions relies on
   * this limit.
   */
  public void requireRecent(Instant now) {
    if (id.time().plus(MAX_AGE).isBefore(now)) {
      throw new RestanteException(
          ErrorCode.UNAVAILABLE,
          "The commit has waited for five minutes. Nothing was changed. Try again.");
    }
  }

  /** One run of a server. */
  public record ServerProcess(String server, String run) {
    /** Returns true if this run proves that another one has ended. */
    public boolean follows(ServerProcess other) {
      return other != null && server.equals(other.server) && !run.equals(other.run);
    }
  }

  static PreparedCommit read(ResultRow row) throws SQLException {
    return stored(new CommitId(row.number(), row.number()), row.text(), row.flag());
  }

  /** Returns the commit of a row that has its {@link #origin}. */
  public static PreparedCommit stored(CommitId id, String json, boolean isRestored) {
    RecoveryFacts origin = RecoveryFacts.parse(json);
    return new PreparedCommit(
        id,
        origin.text(0),
        origin.text(1),
        origin.text(2),
        origin.text(3) == null ? null : new ServerProcess(origin.text(3), origin.text(4)),
        isRestored,
        origin.get(5, text -> CommitId.parse(text).orElse(null)),
        origin.text(6));
  }

  /** Returns where the commit is decided, as it is stored. */
  public String origin() {
    return RecoveryFacts.of(
            datasource,
            database,
            node,
            process == null ? null : process.server(),
            process == null ? null : process.run(),
            marker == null ? null : marker.text(),
            table)
        .json();
  }
}

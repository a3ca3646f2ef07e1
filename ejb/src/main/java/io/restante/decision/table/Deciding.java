package io.restante.decision.table;

import io.restante.error.ErrorCode;
import io.restante.prepared.CommitId;
import io.restante.prepared.PreparedCommit;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** The transaction of an application whose commit is the decision. */
public final class Deciding {
  /** A transaction with an older snapshot than its table cannot see the id of the database. */
  private static final Duration NEW_TABLE = Duration.ofMinutes(5);

  /** MariaDB's and MySQL's error for a table that is newer than the snapshot. */
  private static final int TABLE_CHANGED = 1412;

  private final ServerInternals server;
  private final Object transaction;
  private final PoolConnection connection;
  private final TableCheck.Result table;
  private volatile Connection physical;
  private volatile Runnable retirement = () -> {};

  /**
   * One connection of a pool.
   *
   * @param databaseId the id that it has shown, or null. It is read once, because a connection
   *     stays with its database
   */
  record PoolConnection(
      ApplicationDatabase database, boolean isXa, AtomicReference<String> databaseId) {}

  /**
   * What the server has reported about a commit. It can be wrong either way, unless it is certain.
   *
   * @param failure the error of the commit itself, or null
   */
  public record Report(boolean isCommitted, boolean isCertain, Throwable failure) {}

  Deciding(
      ServerInternals server,
      Object transaction,
      PoolConnection connection,
      TableCheck.Result table) {
    this.server = server;
    this.transaction = transaction;
    this.connection = connection;
    this.table = table;
  }

  public Decisions decisions() {
    return connection.database();
  }

  public PreparedCommit describe(CommitId id, String node, PreparedCommit.ServerProcess process) {
    return new PreparedCommit(
        id,
        connection.database().datasource().name(),
        table.databaseId(),
        node,
        table.isInMemory() ? process : null,
        false);
  }

  /**
   * Inserts the decision in the thread's transaction.
   *
   * @throws DecisionFailure if the transaction must roll back
   */
  public void record(CommitId id) {
    ApplicationDatabase database = connection.database();
    try (Connection handle = database.datasource().ofTransaction()) {

      DecisionTable decisions = new DecisionTable(handle, table.table(), 0);
      if (database.datasource() instanceof ServerInternals.Pooled pooled) {
        requireSameDatabase(decisions, id.time());
        physical = server.underlying(handle);
        if (connection.isXa()) {
          retirement = pooled.retirement();
        }
      }
      decisions.commitWith(id, database.installation());
    } catch (SQLException failure) {
      database.check().forget();
      if (!DecisionFailure.isOutage(failure)) {
        // This throws if the whole database has the fault, as a read-only one has in a failover.
        String obstacle = database.check().result(true).obstacle();
        if (obstacle != null) {
          throw new DecisionFailure(ErrorCode.UNSUPPORTED_CAPABILITY, obstacle, failure);
        }
      }
      throw DecisionFailure.of(database.datasource().name(), failure);
    }
  }

  /**
   * Judges the end of the transaction. Narayana reports an unknown outcome as a commit. Without XA,
   * the pool then closes the connection. With XA, nothing may show it.
   *
   * @param isCommitted the status of the transaction
   */
  public Report report(boolean isCommitted) {
    try {
      Throwable failure = server.failures(transaction).stream().findFirst().orElse(null);
      if (failure != null) {
        // After a refused commit in one phase, an XA connection of PostgreSQL's driver begins no
        // further transaction.
        retirement.run();
      }
      return new Report(
          isCommitted,
          isCommitted
              && failure == null
              && !connection.isXa()
              && (physical == null || !physical.isClosed()),
          failure);
    } catch (SQLException | ServerInternals.Missing unknown) {
      return new Report(isCommitted, false, null);
    }
  }

  private void requireSameDatabase(DecisionTable decisions, Instant now) throws SQLException {
    String expected = table.databaseId();
    if (expected.equals(connection.databaseId().get())) {
      return;
    }
    Optional<String> found = visibleId(decisions);
    boolean isNew =
        CommitId.parse(expected).filter(id -> id.time().plus(NEW_TABLE).isAfter(now)).isPresent();
    if (!found.map(expected::equals).orElse(isNew)) {
      throw new SQLException(
          "Its connections lead to different databases, or its table of decisions was emptied",
          "08000");
    }
    found.ifPresent(connection.databaseId()::set);
  }

  private static Optional<String> visibleId(DecisionTable decisions) throws SQLException {
    try {
      return decisions.databaseId();
    } catch (SQLException failure) {
      if (failure.getErrorCode() == TABLE_CHANGED) {
        return Optional.empty();
      }
      throw failure;
    }
  }
}

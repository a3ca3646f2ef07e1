package io.restante.transaction.lastresource.table;

import io.restante.engine.command.DeferredCommands;
import io.restante.engine.prepared.CommitId;
import io.restante.engine.prepared.PreparedCommit;
import io.restante.error.ErrorCode;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Makes the transaction of an application the logging last resource: its prepared messages are
 * committed only if it commits. Inserts the decision row in this transaction, and afterwards judges
 * whether the outcome that the server reports is certain.
 */
public final class DecidingTransaction {
  /** Explains a transaction that the database has aborted before its commit. */
  public static final String CONTINUED_AFTER_ROLLBACK =
      "The database had rolled the transaction back, and the application has continued. It may have caught an SQL error.";

  /** A transaction with an older snapshot than its table cannot see the id of the database. */
  private static final Duration NEW_TABLE_AGE = Duration.ofMinutes(5);

  /** MariaDB's and MySQL's error for a table that is newer than the snapshot. */
  private static final int TABLE_CHANGED = 1412;

  private final ServerInternals server;
  private final Object transaction;
  private final PoolConnection connection;
  private final DecisionTableCheck.Result table;
  private volatile Connection physical;
  private volatile boolean mayBeAborted;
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
   * @param mayBeAborted whether the application could run SQL after the decision. If it has caught
   *     an error there, the database may answer the commit with a silent rollback
   */
  public record CommitReport(
      boolean isCommitted, boolean isCertain, Throwable failure, boolean mayBeAborted) {
    public CommitReport(boolean isCommitted, boolean isCertain, Throwable failure) {
      this(isCommitted, isCertain, failure, false);
    }
  }

  DecidingTransaction(
      ServerInternals server,
      Object transaction,
      PoolConnection connection,
      DecisionTableCheck.Result table) {
    this.server = server;
    this.transaction = transaction;
    this.connection = connection;
    this.table = table;
  }

  public DecisionLookup decisions() {
    return connection.database();
  }

  public PreparedCommit describe(CommitId id, String node, PreparedCommit.ServerProcess process) {
    return new PreparedCommit(
        id,
        connection.database().datasource().name(),
        table.databaseId(),
        node,
        table.isInMemory() ? process : null,
        false,
        null,
        table.qualifiedName());
  }

  /**
   * Inserts the decision in the thread's transaction.
   *
   * @throws DecisionFailure if the transaction must roll back
   */
  public void record(CommitId id) {
    ApplicationDatabase database = connection.database();
    try (Connection handle = database.datasource().ofTransaction()) {
      DecisionTable decisions =
          new DecisionTable(new SqlSession(handle, table.dialect(), 0), table.table());
      if (database.datasource() instanceof ServerInternals.PooledDatasource pooled) {
        requireSameDatabase(decisions, id.time());
        physical = server.underlying(handle);
        physical.clearWarnings();
        mayBeAborted = !server.hasLastSynchronizationOf(DeferredCommands.class);
        if (connection.isXa()) {
          retirement = pooled.retirement();
        }
      }
      decisions.commitWith(id, database.installation());
    } catch (SQLException failure) {
      Optional<DecisionFailure> rollback =
          DecisionFailure.ofRollback(database.datasource().name(), failure);
      if (rollback.isPresent()) {
        throw rollback.get();
      }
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
  public CommitReport report(boolean isCommitted) {
    try {
      Throwable failure = server.failures(transaction).stream().findFirst().orElse(null);
      if (failure != null) {
        // After a refused commit in one phase, an XA connection of PostgreSQL's driver begins no
        // further transaction.
        retirement.run();
      } else if (isCommitted && physical != null) {
        failure = doubt().orElse(null);
      }
      return new CommitReport(
          isCommitted,
          isCommitted && failure == null && !connection.isXa() && !mayBeAborted,
          failure,
          mayBeAborted);
    } catch (SQLException | ServerInternals.Missing unknown) {
      return new CommitReport(isCommitted, false, null);
    }
  }

  /** Returns why a commit needs a probe. Its row may be visible, and yet be lost in a failover. */
  private Optional<SQLException> doubt() throws SQLException {
    if (physical.isClosed()) {
      return Optional.of(
          new SQLException("The connection is lost", DecisionFailure.UNKNOWN_OUTCOME));
    }
    return table.dialect() == SqlDialect.POSTGRESQL
        ? PostgresCommits.doubt(physical.getWarnings())
        : Optional.empty();
  }

  private void requireSameDatabase(DecisionTable decisions, Instant now) throws SQLException {
    String expected = table.databaseId();
    if (expected.equals(connection.databaseId().get())) {
      return;
    }
    Optional<String> found = visibleId(decisions);
    boolean isNew =
        CommitId.parse(expected)
            .filter(id -> id.time().plus(NEW_TABLE_AGE).isAfter(now))
            .isPresent();
    if (!found.map(expected::equals).orElse(isNew)) {
      throw new SQLException(
          "Its connections lead to different databases, or its table of decisions was emptied",
          "08000");
    }
    found.ifPresent(connection.databaseId()::set);
  }

  private Optional<String> visibleId(DecisionTable decisions) throws SQLException {
    if (decisions.takesPredicateLocks()) {
      Optional<String> id = connection.database().check().databaseIdAt(decisions.location());
      if (id.isPresent()) {
        return id;
      }
    }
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

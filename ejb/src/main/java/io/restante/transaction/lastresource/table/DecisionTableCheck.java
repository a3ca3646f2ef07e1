package io.restante.transaction.lastresource.table;

import io.restante.engine.prepared.CommitId;
import io.restante.error.ErrorCode;
import io.restante.platform.config.WarningOnce;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.time.Deadline;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jboss.logging.Logger;

/**
 * Checks whether a datasource has the decision table and may write it, and caches the result. This
 * happens outside the transactions of the application, because on PostgreSQL a failed statement
 * would end them.
 */
final class DecisionTableCheck {
  private static final Logger LOG = Logger.getLogger("io.restante.decision.table.TableCheck");
  private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(10);

  /** The SQL states of rollbacks and of waits for locks. */
  private static final String CONFLICT_STATES = "(40|55)...";

  private static final Result OF_RESTANTE =
      new Result(DecisionTable.NAME, SqlDialect.GENERIC, "restante", null, List.of(), false, null);

  private final DecisionDatasource datasource;
  private final DecisionConnection connection;
  private final StarvationGuard guard;
  private final Clock clock;
  private final boolean createsTable;
  private volatile Result last;
  private volatile Deadline fresh = Deadline.in(Duration.ZERO);
  private volatile boolean wasUsable;
  private volatile String flushWarning;
  private CompletableFuture<Result> running = CompletableFuture.completedFuture(null);

  /**
   * The result of a check.
   *
   * @param qualifiedName see {@link DecisionTable#qualifiedName}. Null on {@code RestanteDS}
   * @param location see {@link DecisionTable#location}
   * @param obstacle why the table cannot be used, and the cure; or null
   */
  record Result(
      String table,
      SqlDialect dialect,
      String databaseId,
      String qualifiedName,
      List<String> location,
      boolean isInMemory,
      String obstacle) {}

  DecisionTableCheck(
      DecisionDatasource datasource,
      DecisionConnection connection,
      StarvationGuard guard,
      Clock clock,
      boolean createsTable) {
    this.guard = guard;
    this.datasource = datasource;
    this.connection = connection;
    this.clock = clock;
    this.createsTable = createsTable;
  }

  /**
   * Returns the last result, and renews an old one in the background.
   *
   * @param needsTable whether the transaction fails without the table. Then a bad result is checked
   *     again at once
   * @throws DecisionFailure if there is no result, and the database is unavailable
   */
  Result result(boolean needsTable) {
    if (datasource instanceof DecisionDatasource.OfRestante) {
      return OF_RESTANTE;
    }
    Result known = last;
    if (known != null && (known.obstacle() == null || !needsTable)) {
      if (fresh.isOver()) {
        var unused = renew();
      }
      return known;
    }
    return guard.await(() -> connection.await(renew()));
  }

  /**
   * Returns the id of the database, if it has this {@link DecisionTable#location}. Waits only if
   * the last check has seen another location, as after a restart of the database.
   */
  Optional<String> databaseIdAt(List<String> location) {
    Result known = last;
    if (known == null || !known.location().equals(location)) {
      known = guard.await(() -> connection.await(renew()));
    }
    return known.location().equals(location) ? Optional.of(known.databaseId()) : Optional.empty();
  }

  /** Returns a warning if a crash of the database could lose commits at the last check. */
  Optional<String> flushWarning() {
    return Optional.ofNullable(flushWarning);
  }

  /** Lets the next transaction wait for a new result. */
  void forget() {
    last = null;
  }

  boolean wasUsable() {
    return wasUsable || datasource instanceof DecisionDatasource.OfRestante;
  }

  /** Returns the id of the database of a connection, or null if it has none. */
  String databaseId(DecisionTable table) throws SQLException {
    return datasource instanceof DecisionDatasource.OfRestante
        ? OF_RESTANTE.databaseId()
        : table.databaseId().orElse(null);
  }

  /** Begins a check, unless one runs. */
  synchronized CompletableFuture<Result> renew() {
    if (running.isDone()) {
      fresh = Deadline.in(REFRESH_INTERVAL);
      running = connection.run(this::check).exceptionally(this::obstacle).thenApply(this::keep);
    }
    return running;
  }

  private Result keep(Result result) {
    wasUsable = result.obstacle() == null;
    last = result;
    return result;
  }

  private Result check(DecisionTable table) throws SQLException {
    if (createsTable) {
      createIfMissing(table);
    }
    String id = table.ensureDatabaseId(CommitId.at(clock.instant()));
    table.requireUsable(CommitId.at(clock.instant()));
    if (!table.isInMemory()) {
      checkFlush(table.session());
    }
    return new Result(
        table.name(),
        table.session().dialect(),
        id,
        table.qualifiedName(),
        table.location(),
        table.isInMemory(),
        null);
  }

  /** A compatible product may lack these settings, and can still decide. */
  private void checkFlush(SqlSession session) {
    Optional<String> query = session.dialect().missingFlushSettings();
    try {
      List<String> missing = query.isEmpty() ? List.of() : session.column(query.get(), 0);
      flushWarning =
          missing.isEmpty()
              ? null
              : "The database of %s does not flush each commit, so a crash can lose rows whose messages are acknowledged and sent. Set %s there."
                  .formatted(datasource.name(), String.join(" and ", missing));
      flushWarning().ifPresent(WarningOnce::log);
    } catch (SQLException unknown) {
      LOG.debugf(unknown, "The settings of %s are not read.", datasource.name());
    }
  }

  private Result obstacle(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof DecisionFailure refusal && lasts(refusal)) {
      return new Result(
          null,
          null,
          null,
          null,
          List.of(),
          false,
          refusal.getMessage()
              + " The datasource needs SELECT, INSERT, UPDATE and DELETE on it. If it is missing, \"restantectl decision-table DATABASE\" prints its SQL, or restante.jms.create-decision-table=true lets Restante create it. A database in memory, such as that of ExampleDS, needs this setting.");
    }
    throw new CompletionException(cause);
  }

  /**
   * Vendors have no common state for a missing table. Another node may create it at this moment.
   */
  private void createIfMissing(DecisionTable table) throws SQLException {
    try {
      var unused = table.databaseId();
    } catch (SQLException missing) {
      if (DecisionFailure.isOutage(missing)) {
        throw missing;
      }
      try {
        table.create(table.session().dialect().script().orElseThrow(() -> missing));
        LOG.infof("The table %s of %s is created.", table.name(), datasource.name());
      } catch (SQLException refused) {
        WarningOnce.log(
            "A table of decisions is not created. "
                + DecisionFailure.of(datasource.name(), refused).getMessage());
      }
    }
  }

  /**
   * A read-only server is a replica for good, unless it has taken decisions. Then it is in a
   * failover.
   */
  private boolean lasts(DecisionFailure refusal) {
    if (DecisionFailure.isReadOnly(refusal)) {
      return !wasUsable;
    }
    return refusal.code() != ErrorCode.UNAVAILABLE && !hasState(refusal, CONFLICT_STATES);
  }

  private static boolean hasState(Throwable failure, String pattern) {
    return DatabaseErrors.rootCause(failure)
        .map(SQLException::getSQLState)
        .filter(state -> state.matches(pattern))
        .isPresent();
  }
}

package io.restante.transaction.lastresource.table;

import io.restante.engine.prepared.CommitId;
import io.restante.engine.prepared.CommitStatus;
import io.restante.engine.prepared.PreparedCommit;
import io.restante.error.ErrorCode;
import io.restante.platform.config.WarningOnce;
import io.restante.platform.database.DatabaseErrors;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Looks up the outcomes of commits in the {@link DecisionTable} behind one datasource, and deletes
 * old ones. Each database has its own two {@link DecisionConnection}s, so it delays no other
 * database. Applications wait for the foreground connection. The recovery uses the background
 * connection, because its probes may wait for open transactions.
 */
public final class ApplicationDatabase implements DecisionLookup {
  private static final int READ_BATCH_SIZE = 200;
  private static final int DELETE_BATCH_SIZE = 2_000;

  private final DecisionDatasource datasource;
  private final Supplier<String> installation;
  private final DecisionConnection foreground;
  private final DecisionConnection background;
  private final StarvationGuard guard;
  private final PoolFlush flush;
  private final Clock clock;
  private final DecisionTableCheck check;
  private final DatabaseMarkers markers;
  private final Queue<PendingRead> unread = new ConcurrentLinkedQueue<>();
  private final AtomicBoolean isReading = new AtomicBoolean();
  private CompletableFuture<?> pruning = CompletableFuture.completedFuture(null);
  private volatile String lastId;

  private record PendingRead(CommitId id, CompletableFuture<Boolean> isSeen) {}

  /** What all databases of a node share. */
  record NodeContext(
      Supplier<String> installation, ThreadFactory threads, Clock clock, boolean createsTable) {}

  ApplicationDatabase(DecisionDatasource datasource, NodeContext shared) {
    this.datasource = datasource;
    this.installation = shared.installation();
    this.clock = shared.clock();
    this.flush = new PoolFlush(datasource, shared.threads());
    Runnable onLoss = () -> flushPool(System.nanoTime());
    this.foreground = new DecisionConnection(datasource, shared.threads(), onLoss);
    this.background = new DecisionConnection(datasource, shared.threads(), onLoss);
    this.guard =
        new StarvationGuard(
            this::prepareForCommits,
            Duration.ofSeconds(DecisionConnection.STATEMENT_TIMEOUT_SECONDS),
            CompletableFuture.delayedExecutor(
                DecisionConnection.LOGIN_RETRY_DELAY.toMillis(),
                TimeUnit.MILLISECONDS,
                Runnable::run));
    this.check =
        new DecisionTableCheck(datasource, foreground, guard, clock, shared.createsTable());
    this.markers =
        new DatabaseMarkers(id -> foreground.run(table -> table.probe(id, installation.get())));
  }

  DecisionDatasource datasource() {
    return datasource;
  }

  DecisionTableCheck check() {
    return check;
  }

  String installation() {
    return installation.get();
  }

  /** Returns the id that the database had at its last use, or null. */
  String lastId() {
    return lastId;
  }

  /**
   * Returns the marker for a new commit. Waits only if no recent marker is stored.
   *
   * @throws DecisionFailure if no marker can be stored
   */
  CommitId marker(String databaseId, Instant now) {
    lastId = databaseId;
    DatabaseMarkers.Marker marker = markers.forCommit(databaseId, now);
    try {
      if (!marker.isStored()) {
        guard.await(() -> foreground.await(marker.stored()));
      }
      return marker.id();
    } catch (DecisionFailure failure) {
      // The next check tells a lasting fault of the table from an outage.
      check.forget();
      throw failure;
    }
  }

  /** Keeps a marker ready for the next commit. */
  void renewMarker() {
    if (check.wasUsable()) {
      markers.renew(clock.instant());
    }
  }

  /**
   * See {@link PoolFlush#flushUnlessBegunAfter}. A database in memory may end with its last
   * connection.
   */
  void flushPool(long time) {
    if (!foreground.isInMemory()) {
      flush.flushUnlessBegunAfter(time);
    }
  }

  boolean wasFlushedSince(long time) {
    return flush.hasRunSince(time);
  }

  /**
   * Returns why the database does not answer now. A missing table or a refused user is an answer.
   */
  Optional<String> outage() {
    try {
      foreground.await(foreground.run(DecisionTable::databaseId));
      return Optional.empty();
    } catch (DecisionFailure late) {
      DecisionFailure failure = late.getCause() instanceof DecisionFailure known ? known : late;
      boolean isUserRefused =
          DatabaseErrors.rootCause(failure)
              .map(SQLException::getSQLState)
              .filter(state -> state.startsWith("28"))
              .isPresent();
      return failure.code() == ErrorCode.UNAVAILABLE && !isUserRefused
          ? Optional.of(failure.getMessage())
          : Optional.empty();
    }
  }

  Optional<DatabaseMarkers.Marker> lastMarker() {
    return markers.lastStored();
  }

  /** Returns whether the database has a marker, or nothing if it has another id. */
  CompletableFuture<Optional<Boolean>> has(DatabaseMarkers.Marker marker) {
    return background.run(
        table ->
            marker.databaseId().equals(check.databaseId(table))
                ? Optional.of(table.confirm(marker.id()) != CommitStatus.UNKNOWN)
                : Optional.empty());
  }

  /** Needs no marker, because the transaction has just used this datasource. */
  @Override
  public CompletableFuture<Boolean> probe(PreparedCommit commit) {
    return foreground.run(table -> decide(commit.withMarker(null), table));
  }

  /**
   * Probes a commit whose transaction may still be open.
   *
   * @param exists false if the commit has ended while its probe waited behind others
   */
  CompletableFuture<Boolean> recover(PreparedCommit commit, Predicate<CommitId> exists) {
    return background.run(
        table -> {
          if (!exists.test(commit.id())) {
            throw DecisionFailure.outage("The commit has ended.");
          }
          return decide(commit, table);
        });
  }

  private boolean decide(PreparedCommit commit, DecisionTable table) throws SQLException {
    String id = check.databaseId(table);
    lastId = id;
    if (!commit.database().equals(id)) {
      throw new MissingDecision(
          "On this node, %s leads to another database than the one that decides the commit."
              .formatted(datasource.name()));
    }
    // Release 5 has also marked the commits on RestanteDS, whose decisions are restored with them.
    if (commit.isRestored() && !(datasource instanceof DecisionDatasource.OfRestante)) {
      return decideRestored(commit, table);
    }
    if (commit.marker() != null && !isOriginal(commit, table)) {
      if (table.confirm(commit.id()) == CommitStatus.COMMITTED) {
        return true;
      }
      throw new MissingDecision(
          "On this node, %s leads to a copy or an earlier state of the database that decides the commit."
              .formatted(datasource.name()));
    }
    return table.probe(commit.id(), installation.get());
  }

  /**
   * The decision may have been deleted since the backup. But rows are deleted in the order of their
   * ids. So if an older marker is still there, a missing decision has never existed.
   */
  private boolean decideRestored(PreparedCommit commit, DecisionTable table) throws SQLException {
    CommitStatus stored = table.confirm(commit.id());
    if (stored != CommitStatus.UNKNOWN) {
      return stored == CommitStatus.COMMITTED;
    }
    if (commit.marker() == null
        || commit.marker().millis() >= commit.id().millis()
        || !isOriginal(commit, table)) {
      throw new MissingDecision(
          "The commit is from before a restore, and has no decision. That may have been deleted.");
    }
    return table.probe(commit.id(), installation.get());
  }

  /** A copy has the marker if it is younger. Then only its name can tell it from the original. */
  private static boolean isOriginal(PreparedCommit commit, DecisionTable table)
      throws SQLException {
    return (commit.table() == null || commit.table().equals(table.qualifiedName()))
        && table.confirm(commit.marker()) != CommitStatus.UNKNOWN;
  }

  @Override
  public CompletableFuture<Boolean> read(PreparedCommit commit) {
    PendingRead read = new PendingRead(commit.id(), new CompletableFuture<>());
    unread.add(read);
    readNext();
    return read.isSeen().thenCompose(isSeen -> isSeen ? read.isSeen() : probe(commit));
  }

  /**
   * Begins to delete old decisions, unless that still runs. Only one thread may call this.
   *
   * @param before returns the time before which no decision of a database is needed
   */
  void prune(Function<String, Instant> before) {
    if (pruning.isDone() && check.wasUsable()) {
      pruning =
          pruneBatches(before)
              .exceptionally(
                  failure -> {
                    WarningOnce.log(
                        "Old decisions are not deleted. "
                            + DatabaseErrors.messageOf(failure.getCause()));
                    return null;
                  });
    }
  }

  void closeIfIdle() {
    foreground.closeIfIdle();
    background.closeIfIdle();
  }

  void close() {
    foreground.close();
    background.close();
  }

  /** Checks the table and stores a marker, so that the next commit waits for neither. */
  private CompletableFuture<?> prepareForCommits() {
    return check
        .renew()
        .thenCompose(
            table -> {
              if (table.obstacle() == null) {
                return markers
                    .forCommit(table.databaseId(), clock.instant())
                    .stored()
                    .thenRun(() -> {});
              }
              WarningOnce.log(table.obstacle());
              return CompletableFuture.completedFuture(null);
            });
  }

  private CompletableFuture<Void> pruneBatches(Function<String, Instant> before) {
    return background
        .run(
            table ->
                table.deleteBefore(
                    before.apply(check.databaseId(table)), installation.get(), DELETE_BATCH_SIZE))
        .thenCompose(
            deleted ->
                deleted < DELETE_BATCH_SIZE
                    ? CompletableFuture.completedFuture(null)
                    : pruneBatches(before));
  }

  private void readNext() {
    if (unread.isEmpty() || !isReading.compareAndSet(false, true)) {
      return;
    }
    List<PendingRead> batch =
        Stream.generate(unread::poll).limit(READ_BATCH_SIZE).takeWhile(Objects::nonNull).toList();
    var unused =
        foreground
            .run(
                table ->
                    batch.isEmpty()
                        ? Set.<String>of()
                        : table.committed(batch.stream().map(PendingRead::id).toList()))
            .whenComplete(
                (seen, failure) -> {
                  isReading.set(false);
                  batch.forEach(
                      read ->
                          read.isSeen()
                              .complete(failure == null && seen.contains(read.id().text())));
                  readNext();
                });
  }
}

package io.restante.transaction.lastresource;

import io.restante.engine.command.prepared.CommitOutcome;
import io.restante.engine.command.prepared.EndCommitCommand;
import io.restante.engine.command.prepared.PreparedParts;
import io.restante.engine.prepared.CommitId;
import io.restante.engine.prepared.PreparedCommit;
import io.restante.engine.prepared.SendReservations;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.config.MemoryBudget;
import io.restante.transaction.lastresource.table.DecidingTransaction;
import io.restante.transaction.lastresource.table.DecisionFailure;
import io.restante.transaction.lastresource.table.DecisionLookup;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Two databases and their nodes, in memory. Each request waits until a random order runs it. It may
 * fail before or after its effect, and so may a commit.
 */
final class World {
  static final ResourceId QUEUE = ResourceKind.QUEUE.resource(1);

  final Random random;
  final List<Runnable> pending = new ArrayList<>();

  /**
   * The application's table: true for "committed". A transaction that is open has locked its key.
   */
  final Map<CommitId, Boolean> decisions = new HashMap<>();

  final Set<CommitId> open = new HashSet<>();

  /** Restante's side. */
  final Map<CommitId, PreparedCommit> prepared = new LinkedHashMap<>();

  final SendReservations reservations = new SendReservations(null);
  final Map<CommitId, String> keysInOrder = new LinkedHashMap<>();
  final Map<CommitId, CommitOutcome> ended = new LinkedHashMap<>();
  final Set<CommitId> refusedByDatabase = new HashSet<>();

  boolean hasFaults = true;
  Instant now = Instant.parse("2026-01-01T00:00:00Z");

  World(long seed) {
    random = new Random(seed);
  }

  void runOne() {
    if (!pending.isEmpty()) {
      pending.remove(random.nextInt(pending.size())).run();
    }
  }

  private boolean fails() {
    return hasFaults && random.nextInt(8) == 0;
  }

  /**
   * One process. After its death, its requests can still have their effect, but it gets no answer.
   */
  final class Node implements CommitBatches, DecisionLookup {
    final MemoryBudget memory = new MemoryBudget(Long.MAX_VALUE);
    private final CommitFinisher finisher = new CommitFinisher(this, memory);
    private final CommitRecovery recovery =
        new CommitRecovery(this, name -> this, new PreparedCommit.ServerProcess("server", "run"));
    private boolean isDead;

    void kill() {
      isDead = true;
    }

    void tick() {
      now = now.plusSeconds(1);
      finisher.resume();
      recovery.run(now, id -> false);
    }

    /** Runs a transaction. The clocks of the nodes differ by up to a minute. */
    void begin(String key, boolean isXa) {
      PreparedCommit commit =
          new PreparedCommit(
              new CommitId(now.toEpochMilli() - random.nextInt(60_000), random.nextLong()),
              "ds",
              "db",
              "node",
              null,
              false);
      CommitId id = commit.id();
      open.add(id);
      CompletableFuture<PreparedParts> preparation =
          request(
              () -> {
                prepared.put(id, commit);
                reservations.add(id, id.text(), key, 1);
                keysInOrder.put(id, key);
                return new PreparedParts(id, List.of(QUEUE), List.of(), 1, keysInOrder.size());
              });
      CompletableFuture<Void> batchEnd = new CompletableFuture<>();
      if (random.nextBoolean()) {
        unlessDead(() -> batchEnd.complete(null));
      }
      InFlightCommit opened =
          new InFlightCommit(
              commit,
              preparation,
              this,
              finisher,
              new PreparedCommits.Writer(id.text(), random.nextBoolean(), batchEnd));
      pending.add(() -> awaitPreparation(opened, preparation, isXa));
    }

    private void awaitPreparation(
        InFlightCommit opened, CompletableFuture<?> preparation, boolean isXa) {
      CommitId id = opened.commit().id();
      if (isDead) {
        open.remove(id);
      } else if (preparation.isCompletedExceptionally() || (!preparation.isDone() && fails())) {
        opened.abandon();
        open.remove(id);
        opened.report(new DecidingTransaction.CommitReport(false, false, null));
      } else if (preparation.isDone()) {
        commit(opened, isXa);
      } else {
        pending.add(() -> awaitPreparation(opened, preparation, isXa));
      }
    }

    private void commit(InFlightCommit opened, boolean isXa) {
      CommitId id = opened.commit().id();
      DecidingTransaction.CommitReport report;
      if (fails()) {
        // The connection is lost. The commit may arrive later, and the server reports anything.
        pending.add(() -> close(id, random.nextBoolean()));
        report =
            isXa && random.nextBoolean()
                ? new DecidingTransaction.CommitReport(true, false, null)
                : new DecidingTransaction.CommitReport(
                    random.nextBoolean(), false, new SQLException("lost", "08006"));
      } else if (close(id, !fails())) {
        report = new DecidingTransaction.CommitReport(true, !isXa, null);
      } else {
        refusedByDatabase.add(id);
        report =
            new DecidingTransaction.CommitReport(
                false, false, new SQLException("conflict", "40001"));
      }
      unlessDead(() -> opened.report(report));
    }

    private boolean close(CommitId id, boolean commits) {
      open.remove(id);
      return commits && decisions.putIfAbsent(id, true) == null;
    }

    /** On one server, the probe of an open transaction times out. On Galera, it may win. */
    @Override
    public CompletableFuture<Boolean> probe(PreparedCommit commit) {
      return request(
          () ->
              (open.contains(commit.id()) && random.nextBoolean())
                  ? null
                  : decisions.computeIfAbsent(commit.id(), id -> false));
    }

    @Override
    public CompletableFuture<EndCommitCommand.Result> end(EndCommitCommand command) {
      CommitId id = command.commit().id();
      CompletableFuture<EndCommitCommand.Result> result =
          request(
              () -> {
                CommitId earlier =
                    command.ending().finishes() ? reservations.before(id).orElse(null) : null;
                boolean applies = earlier == null && prepared.remove(id) != null;
                if (applies) {
                  reservations.remove(id);
                  ended.put(id, command.ending());
                }
                return new EndCommitCommand.Result(applies, earlier, 0);
              });
      // The recovery waits for its batch, while all else goes on.
      while (command.commit().number() == 0 && !result.isDone()) {
        runOne();
      }
      return result;
    }

    @Override
    public boolean endReservations(CommitId id, boolean finishes) {
      return false;
    }

    @Override
    public void withNextCommand(ResourceId resource, Duration latest, Runnable task) {
      unlessDead(task);
    }

    @Override
    public void later(Duration delay, Runnable task) {
      unlessDead(task);
    }

    @Override
    public boolean isBlocked(ResourceId resource) {
      return random.nextInt(4) == 0;
    }

    @Override
    public boolean isAwaited(ResourceId resource) {
      return random.nextBoolean();
    }

    @Override
    public List<PreparedCommit> commits(Instant from) {
      return prepared.values().stream()
          .filter(commit -> !commit.id().time().isBefore(from))
          .sorted(Comparator.comparing(commit -> commit.id().text()))
          .toList();
    }

    @Override
    public Optional<PreparedParts> parts(CommitId id) {
      return Optional.ofNullable(prepared.get(id))
          .map(any -> new PreparedParts(id, List.of(QUEUE), List.of(), 1, 0));
    }

    private <T> CompletableFuture<T> request(Supplier<T> effect) {
      CompletableFuture<T> answer = new CompletableFuture<>();
      pending.add(
          () -> {
            T result = fails() ? null : effect.get();
            unlessDead(
                () -> {
                  if (result == null || fails()) {
                    answer.completeExceptionally(DecisionFailure.outage("No answer."));
                  } else {
                    answer.complete(result);
                  }
                });
          });
      return answer;
    }

    private void unlessDead(Runnable step) {
      pending.add(
          () -> {
            if (!isDead) {
              step.run();
            }
          });
    }
  }
}

package io.restante.transaction.lastresource;

import io.restante.engine.prepared.CommitId;
import io.restante.engine.resource.ResourceId;
import io.restante.transaction.lastresource.table.DecidingTransaction;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Tracks the commits of this node until any node has ended them, so that later sends and the stop
 * can wait for them. It keeps none of their bodies.
 */
final class UnfinishedCommits {
  private final Map<CommitId, Entry> entries = new ConcurrentHashMap<>();

  private static final class Entry {
    private final String writer;
    private final String database;
    private final CompletableFuture<Void> gone = new CompletableFuture<>();
    private volatile List<ResourceId> resources = List.of();
    private volatile DecidingTransaction.CommitReport report;
    private volatile boolean isLeft;

    private Entry(String writer, String database) {
      this.writer = writer;
      this.database = database;
    }
  }

  void add(InFlightCommit open, String writer) {
    CommitId id = open.commit().id();
    Entry entry = new Entry(writer, open.commit().database());
    entries.put(id, entry);
    open.reported()
        .thenAcceptBoth(
            open.prepared(),
            (report, parts) -> {
              entry.resources = parts.resources();
              entry.report = report;
            });
    open.end()
        .whenComplete(
            (nothing, failure) -> {
              if (failure == null
                  || open.prepared().toCompletableFuture().isCompletedExceptionally()) {
                forget(id);
              } else {
                entry.isLeft = true;
              }
            });
  }

  /** Returns true if the transaction of a commit still runs. */
  boolean isOpen(CommitId id) {
    Entry entry = entries.get(id);
    return entry != null && entry.report == null;
  }

  /**
   * Returns the end of the commits that a writer takes for done, and that have one of some targets.
   *
   * @param database null, or one whose commits do not count
   * @param hurry gets the first resource of each
   */
  CompletionStage<Void> endOf(
      String writer, String database, Collection<ResourceId> targets, Consumer<ResourceId> hurry) {
    List<Entry> earlier =
        entries.values().stream()
            .filter(entry -> entry.writer.equals(writer) && !entry.database.equals(database))
            .filter(entry -> entry.report != null && entry.report.isCommitted())
            .filter(entry -> !Collections.disjoint(entry.resources, targets))
            .toList();
    earlier.forEach(entry -> hurry.accept(entry.resources.get(0)));
    return endOfEach(earlier);
  }

  CompletionStage<Void> endOfAll() {
    return endOfEach(entries.values());
  }

  /** Forgets the commits that were left to the recovery, and no longer exist. */
  void forgetRecovered(UnaryOperator<Set<CommitId>> existing) {
    Set<CommitId> left = new HashSet<>();
    entries.forEach(
        (id, entry) -> {
          if (entry.isLeft) {
            left.add(id);
          }
        });
    left.removeAll(existing.apply(left));
    left.forEach(this::forget);
  }

  private void forget(CommitId id) {
    Optional.ofNullable(entries.remove(id)).ifPresent(entry -> entry.gone.complete(null));
  }

  private static CompletionStage<Void> endOfEach(Collection<Entry> some) {
    return CompletableFuture.allOf(
        some.stream().map(entry -> entry.gone).toArray(CompletableFuture<?>[]::new));
  }
}

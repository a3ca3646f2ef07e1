package io.restante.scheduling.due;

import io.restante.engine.command.Command;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Handles due schedules or sagas in batches, one target in each. A few batches run at the same
 * time, so that they share commits. If a batch takes long, its target is left out until the batch
 * ends. So a locked target delays no other one. Only the thread of one {@link DueLoop} uses an
 * instance.
 */
final class DueBatches {
  private static final int WINDOW_UNITS = 500;
  private static final int WINDOW_BYTES = 4 << 20;
  private static final Duration SLOW_BATCH_THRESHOLD = Duration.ofMillis(200);

  private final DueWork work;
  private final Function<Command<Boolean>, CompletionStage<Boolean>> runner;
  private final Runnable lookAgain;
  private final Deque<Batch> window = new ArrayDeque<>();
  private final Map<String, CompletableFuture<?>> slowTargets = new HashMap<>();

  /**
   * A saga that cancels has no single target. Its resources are known only after it was planned.
   */
  private final Map<ResourceId, CompletableFuture<?>> slowResources = new HashMap<>();

  private final Set<Long> running = ConcurrentHashMap.newKeySet();

  private record Batch(
      String target,
      Set<ResourceId> resources,
      RequestSize size,
      long beganAt,
      CompletableFuture<?> done) {}

  DueBatches(
      DueWork work,
      Function<Command<Boolean>, CompletionStage<Boolean>> runner,
      Runnable lookAgain) {
    this.work = work;
    this.runner = runner;
    this.lookAgain = lookAgain;
  }

  /** Starts the batches for a page of rows. Blocks while the window is full. */
  void run(List<DueRows.DueEntry> page) throws InterruptedException {
    slowTargets.values().removeIf(CompletableFuture::isDone);
    slowResources.values().removeIf(CompletableFuture::isDone);
    Map<String, List<DueRows.DueEntry>> byTarget =
        page.stream()
            .filter(row -> !running.contains(row.position().id()))
            .collect(
                Collectors.groupingBy(
                    DueRows.DueEntry::target, LinkedHashMap::new, Collectors.toList()));
    for (Map.Entry<String, List<DueRows.DueEntry>> target : byTarget.entrySet()) {
      Deque<DueRows.DueEntry> rows = new ArrayDeque<>(target.getValue());
      while (!rows.isEmpty() && !slowTargets.containsKey(target.getKey())) {
        start(target.getKey(), takeBatch(rows));
        awaitRoom();
      }
    }
  }

  private static List<Long> takeBatch(Deque<DueRows.DueEntry> rows) {
    List<Long> ids = new ArrayList<>();
    long bytes = 0;
    do {
      bytes += rows.element().bytes();
      ids.add(rows.remove().position().id());
    } while (!rows.isEmpty()
        && ids.size() < DueWork.BATCH_SIZE
        && bytes + rows.element().bytes() <= DueWork.BATCH_BYTES);
    return ids;
  }

  /** If a command fails, its rows stay due. The pipeline has logged the failure. */
  private void start(String target, List<Long> ids) {
    RequestSize size = RequestSize.NONE;
    CompletableFuture<Boolean> stillDue = CompletableFuture.completedFuture(false);
    Set<ResourceId> resources = new HashSet<>();
    for (Command<Boolean> command : work.plan(ids)) {
      if (command.resources().stream().anyMatch(slowResources::containsKey)) {
        continue;
      }
      resources.addAll(command.resources());
      size = size.plus(command.size());
      stillDue =
          stillDue.thenCombine(
              runner.apply(command).exceptionally(failure -> false), Boolean::logicalOr);
    }
    running.addAll(ids);
    CompletableFuture<?> done =
        stillDue.thenAccept(
            more -> {
              ids.forEach(running::remove);
              if (more) {
                lookAgain.run();
              }
            });
    window.add(new Batch(target, resources, size, System.nanoTime(), done));
  }

  private void awaitRoom() throws InterruptedException {
    while (isFull()) {
      Batch oldest = window.remove();
      try {
        oldest
            .done()
            .get(
                oldest.beganAt() + SLOW_BATCH_THRESHOLD.toNanos() - System.nanoTime(),
                TimeUnit.NANOSECONDS);
      } catch (TimeoutException | ExecutionException slow) {
        slowTargets.put(oldest.target(), oldest.done().thenRun(lookAgain));
        oldest.resources().forEach(resource -> slowResources.put(resource, oldest.done()));
      }
    }
  }

  private boolean isFull() {
    window.removeIf(batch -> batch.done().isDone());
    RequestSize size = window.stream().map(Batch::size).reduce(RequestSize.NONE, RequestSize::plus);
    return size.units() >= WINDOW_UNITS || size.bytes() >= WINDOW_BYTES;
  }
}

package io.restante.engine.command;

import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Gives the commands of background work their share of a pipeline. It submits them in chunks that
 * fill one batch, and only two chunks wait at a time. So a request waits behind two batches at
 * most, and is not refused because of a backlog.
 *
 * <p>A chunk ends when its commands are done, or after a time. The remaining commands, which
 * usually wait for a lock, are stalled. Until they are done, later commands for their resources
 * fail with OVERLOADED. So a locked resource delays the others only once.
 */
final class BackgroundThrottle {
  private static final int CONCURRENT_CHUNKS = 2;

  private final Limits limits;
  private final Consumer<Runnable> together;
  private final Semaphore turns = new Semaphore(CONCURRENT_CHUNKS, true);
  private final Map<ResourceId, Integer> stalled = new ConcurrentHashMap<>();
  private final AtomicInteger stalledCommands = new AtomicInteger();

  /**
   * The limits of a throttle.
   *
   * @param stalledCommands from this number on, all commands are refused
   * @param turnTimeout a chunk is refused if it waits longer for its turn
   */
  record Limits(int chunkUnits, int stalledCommands, Duration stallTime, Duration turnTimeout) {}

  /**
   * @param together runs submissions so that no worker begins a batch between them
   */
  BackgroundThrottle(Limits limits, Consumer<Runnable> together) {
    this.limits = limits;
    this.together = together;
  }

  /** Returns the outcome of each command, when all are done, stalled or refused. */
  <T> List<CompletableFuture<T>> run(
      List<? extends Command<T>> commands, Function<Command<T>, CompletableFuture<T>> pipeline) {
    List<CompletableFuture<T>> outcomes = new ArrayList<>();
    while (outcomes.size() < commands.size()) {
      List<? extends Command<T>> chunk =
          firstChunk(commands.subList(outcomes.size(), commands.size()));
      if (takeTurn()) {
        try {
          outcomes.addAll(runChunk(chunk, pipeline));
        } finally {
          turns.release();
        }
      } else {
        chunk.forEach(command -> outcomes.add(overloaded()));
      }
    }
    return outcomes;
  }

  /** Waits until all outcomes are there, or the time is over. */
  static void await(List<? extends CompletableFuture<?>> outcomes, Duration time) {
    CompletableFuture.allOf(outcomes.toArray(CompletableFuture<?>[]::new))
        .exceptionally(failure -> null)
        .completeOnTimeout(null, time.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  private <C extends Command<?>> List<C> firstChunk(List<C> commands) {
    int size = 1;
    long units = commands.get(0).size().units();
    while (size < commands.size()
        && units + commands.get(size).size().units() <= limits.chunkUnits()) {
      units += commands.get(size++).size().units();
    }
    return commands.subList(0, size);
  }

  private boolean takeTurn() {
    try {
      return turns.tryAcquire(limits.turnTimeout().toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private <T> List<CompletableFuture<T>> runChunk(
      List<? extends Command<T>> chunk, Function<Command<T>, CompletableFuture<T>> pipeline) {
    List<CompletableFuture<T>> outcomes = new ArrayList<>();
    together.accept(
        () ->
            chunk.forEach(
                command -> outcomes.add(mayRun(command) ? pipeline.apply(command) : overloaded())));
    await(outcomes, limits.stallTime());
    for (int i = 0; i < chunk.size(); i++) {
      Command<T> command = chunk.get(i);
      if (!outcomes.get(i).isDone()) {
        countStalled(command, 1);
        outcomes.set(
            i, outcomes.get(i).whenComplete((outcome, failure) -> countStalled(command, -1)));
      }
    }
    return outcomes;
  }

  private boolean mayRun(Command<?> command) {
    return stalledCommands.get() < limits.stalledCommands()
        && command.resources().stream().noneMatch(stalled::containsKey);
  }

  private void countStalled(Command<?> command, int more) {
    stalledCommands.addAndGet(more);
    for (ResourceId resource : command.resources()) {
      stalled.merge(
          resource, more, (before, change) -> before + change == 0 ? null : before + change);
    }
  }

  private static <T> CompletableFuture<T> overloaded() {
    return CompletableFuture.failedFuture(
        new RestanteException(ErrorCode.OVERLOADED, "Earlier background work is still waiting."));
  }
}

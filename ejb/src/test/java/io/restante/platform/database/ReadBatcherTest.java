package io.restante.platform.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class ReadBatcherTest {
  private static final int FAILING = -1;

  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final Queue<Runnable> duringReads = new ArrayDeque<>();
  private final List<List<Integer>> batches = new ArrayList<>();
  private final Map<Integer, CompletableFuture<String>> results = new HashMap<>();
  private boolean isStopped;
  private ReadBatcher<Integer, String> batcher = batcher(Duration.ofHours(1));

  @Test
  void singleClientNeedsNoOtherThread() {
    request(1, 2);

    assertThat(results.get(2)).isCompletedWithValue("2");
    assertThat(batches).containsExactly(List.of(1), List.of(2));
    assertThat(tasks).isEmpty();
  }

  @Test
  void requestsDuringAReadShareTheNextBatches() {
    requestDuringARead(1, 2, 3, 4);
    runTasks();

    assertThat(batches).containsExactly(List.of(0), List.of(1, 2, 3), List.of(4));
    results.forEach((query, result) -> assertThat(result).isCompletedWithValue(query.toString()));
  }

  @Test
  void nextBatchDoesNotWaitForTheAnswersOfThePreviousOne() {
    requestDuringARead(1, 2, 3, 4);
    CompletableFuture<Integer> tasksAtAnswer = results.get(1).thenApply(result -> tasks.size());
    runTasks();

    assertThat(tasksAtAnswer).isCompletedWithValue(1);
  }

  @Test
  void failureEndsOnlyItsBatch() {
    requestDuringARead(1, FAILING, 3, 4);
    runTasks();

    requireFailure(1, IllegalStateException.class);
    assertThat(results.get(4)).isCompletedWithValue("4");
  }

  @Test
  void requestIsRefusedWhileTooManyWait() {
    requestDuringARead(1, 2, 3, 4, 5);
    requireFailure(5, RejectedExecutionException.class);
    runTasks();

    assertThat(batcher.read(5)).isCompletedWithValue("5");
  }

  @Test
  void requestThatWaitsTooLongFailsAndIsNotRead() {
    batcher = batcher(Duration.ofMillis(1));
    requestDuringARead(1);
    requireFailure(1, TimeoutException.class);
    runTasks();
    request(2);

    assertThat(batches).containsExactly(List.of(0), List.of(2));
  }

  @Test
  void stalledBatchDoesNotHoldUpTheNextOne() {
    ReadBatcher.Limits limits =
        new ReadBatcher.Limits(3, 4, Duration.ofMillis(50), Duration.ofSeconds(20));
    batcher = new ReadBatcher<>(this::read, Runnable::run, limits);
    duringReads.add(() -> assertThat(batcher.read(1).join()).isEqualTo("1"));

    assertThat(batcher.read(0)).isCompletedWithValue("0");
    assertThat(batcher.read(2).join()).isEqualTo("2");
    assertThat(batches).containsExactly(List.of(0), List.of(1), List.of(2));
  }

  @Test
  void stopFailsAllWaitingRequests() {
    isStopped = true;
    requestDuringARead(1, 2, 3, 4);

    assertThat(results.get(0)).isCompletedWithValue("0");
    requireFailure(1, RejectedExecutionException.class);
    requireFailure(4, RejectedExecutionException.class);
  }

  private ReadBatcher<Integer, String> batcher(Duration timeout) {
    return new ReadBatcher<>(
        this::read, this::execute, new ReadBatcher.Limits(3, 4, Duration.ofHours(1), timeout));
  }

  private List<String> read(List<Integer> batch) {
    batches.add(batch);
    if (!duringReads.isEmpty()) {
      duringReads.remove().run();
    }
    if (batch.contains(FAILING)) {
      throw new IllegalStateException();
    }
    return batch.stream().map(String::valueOf).toList();
  }

  private void execute(Runnable task) {
    if (isStopped) {
      throw new RejectedExecutionException();
    }
    tasks.add(task);
  }

  private void requestDuringARead(int... queries) {
    duringReads.add(() -> request(queries));
    request(0);
  }

  private void request(int... queries) {
    for (int query : queries) {
      results.put(query, batcher.read(query));
    }
  }

  private void runTasks() {
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
  }

  private void requireFailure(int query, Class<? extends Throwable> cause) {
    assertThatThrownBy(() -> results.get(query).get(1, TimeUnit.MINUTES)).hasCauseInstanceOf(cause);
  }
}

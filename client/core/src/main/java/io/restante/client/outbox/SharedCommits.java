package io.restante.client.outbox;

import io.restante.client.concurrent.Deadline;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Stores the items of all waiting callers in one transaction. There is no timer: items that arrive
 * during a commit share the next one. Callers block, so each has at most one item in the queue.
 */
final class SharedCommits {
  private static final int BATCH_ITEMS = 100;

  private final Queue<Waiting> queue = new ArrayDeque<>();
  private final ExecutorService writer =
      Executors.newSingleThreadExecutor(task -> new Thread(task, "restante-outbox-writer"));
  private final OutboxTable table;
  private boolean writing;

  private record Waiting(NewItem item, CompletableFuture<Void> committed) {}

  SharedCommits(OutboxTable table) {
    this.table = table;
  }

  /** Returns after the commit. Like a call of JDBC, it does not end at an interrupt. */
  void store(NewItem item) {
    try {
      enqueue(item).join();
    } catch (CompletionException failure) {
      throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
    }
  }

  /** Refuses further items, and still stores the accepted ones. */
  synchronized void stop() {
    writer.shutdown();
  }

  void awaitEnd(Deadline deadline) throws InterruptedException {
    writer.awaitTermination(deadline.nanosLeft(), TimeUnit.NANOSECONDS);
  }

  private synchronized CompletableFuture<Void> enqueue(NewItem item) {
    if (writer.isShutdown()) {
      throw new IllegalStateException("The outbox is closed.");
    }
    Waiting waiting = new Waiting(item, new CompletableFuture<>());
    queue.add(waiting);
    if (!writing) {
      writer.execute(this::commitAll);
      writing = true;
    }
    return waiting.committed();
  }

  private synchronized List<Waiting> nextBatch() {
    List<Waiting> batch =
        Stream.generate(queue::remove).limit(Math.min(queue.size(), BATCH_ITEMS)).toList();
    writing = !batch.isEmpty();
    return batch;
  }

  private void commitAll() {
    for (List<Waiting> batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
      try {
        table.insertAll(batch.stream().map(Waiting::item).toList());
        batch.forEach(waiting -> waiting.committed().complete(null));
      } catch (RuntimeException | Error failure) {
        batch.forEach(waiting -> waiting.committed().completeExceptionally(failure));
      }
    }
  }
}

package io.restante.spring;

import io.restante.client.worker.Worker;
import io.restante.client.worker.WorkerState;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The worker of one listener, which can stop and start again. */
final class ManagedWorker {
  private final Supplier<Worker> starter;
  private final Duration shutdownTimeout;
  private Worker worker;
  private CompletableFuture<Void> closed = CompletableFuture.completedFuture(null);
  private boolean wanted;
  private Instant stoppedAt = Instant.now();

  ManagedWorker(Supplier<Worker> starter, Duration shutdownTimeout) {
    this.starter = starter;
    this.shutdownTimeout = shutdownTimeout;
  }

  /** Starts a worker after the last one has closed, because a mailbox must have only one. */
  synchronized void start() {
    wanted = true;
    if (closed.isDone()) {
      startIfWanted();
    } else {
      var unused = closed.thenRun(this::startIfWanted);
    }
  }

  /** Closes the worker in its own thread, so that a handler does not wait for itself. */
  synchronized CompletableFuture<Void> stop() {
    wanted = false;
    if (worker != null) {
      Worker running = worker;
      worker = null;
      stoppedAt = Instant.now();
      closed =
          CompletableFuture.runAsync(
              () -> running.close(shutdownTimeout),
              task -> new Thread(task, "restante-close").start());
    }
    return closed.copy();
  }

  synchronized WorkerState state() {
    return worker == null
        ? new WorkerState(WorkerState.Status.CLOSED, null, stoppedAt)
        : worker.state();
  }

  private synchronized void startIfWanted() {
    if (wanted && worker == null && closed.isDone()) {
      worker = starter.get();
    }
  }
}

package io.restante.client.worker;

import io.restante.client.concurrent.Deadline;
import io.restante.client.concurrent.Loop;
import java.time.Duration;
import java.time.Instant;

/**
 * A running worker or reader. It never stops by itself, and keeps the JVM alive until it or its
 * client is closed.
 */
public abstract class Worker implements AutoCloseable {
  /** The time for which a closing worker waits for the server. */
  static final Duration LAST_ANSWERS = Duration.ofSeconds(10);

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration LONG_POLL = Duration.ofSeconds(20);

  final WorkerContext context;
  final Loop polling;
  private volatile Instant closedAt;

  Worker(WorkerContext context) {
    this.context = context;
    this.polling = new Loop(context.threadName("poll"));
  }

  /** Returns the state, without a request. */
  public final WorkerState state() {
    return closedAt == null
        ? WorkerState.of(health())
        : new WorkerState(WorkerState.Status.CLOSED, null, closedAt);
  }

  /** Closes the worker, and gives its handlers 30 seconds to finish. */
  @Override
  public final void close() {
    close(CLOSE_TIMEOUT);
  }

  /**
   * Ends the poll and lets running handlers finish. After the timeout, interrupts them and releases
   * their messages. Then waits up to 10 seconds for the answers of the server.
   *
   * <p>A handler that closes its own worker must use another thread, or it waits for itself.
   */
  public final synchronized void close(Duration timeout) {
    if (closedAt != null) {
      return;
    }
    Deadline deadline = Deadline.in(timeout);
    polling.stop();
    closedAt = Instant.now();
    boolean interrupted = isInterruptedIn(() -> awaitHandlers(deadline));
    interrupted |= isInterruptedIn(() -> finish(Deadline.in(LAST_ANSWERS)));
    context.started().remove(this);
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  final Worker start() {
    context.started().add(this);
    startThreads();
    return this;
  }

  /**
   * Returns the wait of the next poll. After a failure it is zero, so that the state shows a
   * recovery at once.
   */
  final Duration pollWait() {
    return polling.health().code() == null ? LONG_POLL : Duration.ZERO;
  }

  Loop.Health health() {
    return polling.health();
  }

  abstract void startThreads();

  abstract void awaitHandlers(Deadline deadline) throws InterruptedException;

  /** Interrupts the handlers, waits for the last requests, and ends all threads. */
  abstract void finish(Deadline deadline) throws InterruptedException;

  private static boolean isInterruptedIn(Loop.Step step) {
    try {
      step.run();
      return Thread.interrupted();
    } catch (InterruptedException e) {
      return true;
    }
  }
}

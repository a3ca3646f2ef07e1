package io.restante.test.durability;

import io.restante.test.harness.Soak;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.awaitility.Awaitility;

/** The threads of a {@link Workload}. If one of them fails, each later wait fails too. */
public final class Clients implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(Soak.size(8, 15));

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

  /** Runs a client once. It must end soon after {@link #areRunning()} has become false. */
  public void start(Runnable client) {
    threads.execute(
        () -> {
          try {
            client.run();
          } catch (RuntimeException | AssertionError e) {
            failures.add(e);
          }
        });
  }

  /** Runs a client that repeats its step until the clients finish. */
  public void repeat(Runnable step) {
    start(
        () -> {
          while (areRunning()) {
            step.run();
          }
        });
  }

  public boolean areRunning() {
    return !threads.isShutdown();
  }

  /** Waits until the condition is true. */
  public void await(Callable<Boolean> condition) {
    // Otherwise an uncaught exception of any other test would end this wait.
    Awaitility.await()
        .dontCatchUncaughtExceptions()
        .atMost(TIMEOUT)
        .until(() -> haveFailed() || condition.call());
    requireNoFailure();
  }

  public boolean haveFailed() {
    return !failures.isEmpty();
  }

  public void requireNoFailure() {
    if (haveFailed()) {
      throw new AssertionError("A client failed: " + failures.peek(), failures.peek());
    }
  }

  /** Lets each client end after its present step, and returns at once. */
  public void stop() {
    threads.shutdown();
  }

  /** Waits until each client has completed its present step. */
  public void finish() {
    stop();
    await(threads::isTerminated);
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}

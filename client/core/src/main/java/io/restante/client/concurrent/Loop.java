package io.restante.client.concurrent;

import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Backoff;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * A thread that repeats a step until it is stopped. After a failure it waits, and then continues.
 */
public final class Loop {
  private static final System.Logger LOG = System.getLogger(Loop.class.getName());
  private static final Backoff RETRIES = new Backoff(Duration.ofMillis(100), Duration.ofSeconds(5));

  private final String name;
  private final Cancellation cancellation = new Cancellation();
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile Health health = new Health(null, Instant.now());
  private int failures;

  /** Work that waits, and ends at an interrupt. */
  public interface Step {
    void run() throws InterruptedException;
  }

  /**
   * The result of the latest steps.
   *
   * @param code the code of their failure, or null if they have succeeded
   */
  public record Health(String code, Instant since) {}

  public Loop(String name) {
    this.name = name;
  }

  public void start(Step step) {
    start(step, () -> {});
  }

  /**
   * Starts the thread, which keeps the JVM alive. After {@link #stop}, it runs {@code last} once.
   */
  public void start(Step step, Runnable last) {
    Thread thread = new Thread(() -> run(step, last), name);
    thread.setDaemon(false);
    thread.start();
  }

  public Health health() {
    return health;
  }

  /** Runs a part of a step that {@link #stop} must not interrupt, because it may run a handler. */
  public void uninterrupted(Runnable part) {
    cancellation.exit();
    try {
      part.run();
    } finally {
      cancellation.enter();
    }
  }

  /** Interrupts the current step, and starts no further one. */
  public void stop() {
    cancellation.cancel();
  }

  public boolean isStopped() {
    return cancellation.isCancelled();
  }

  public void awaitEnd(Deadline deadline) throws InterruptedException {
    ended.await(deadline.nanosLeft(), TimeUnit.NANOSECONDS);
  }

  private void run(Step step, Runnable last) {
    while (!isStopped()) {
      cancellation.run(() -> attempt(step));
    }
    try {
      last.run();
    } catch (RuntimeException failure) {
      LOG.log(Level.WARNING, "{0} has ended with {1}", name, describe(failure));
    } finally {
      ended.countDown();
    }
  }

  private void attempt(Step step) {
    try {
      try {
        step.run();
        succeeded();
      } catch (RuntimeException | Error failure) {
        if (!isStopped()) {
          TimeUnit.NANOSECONDS.sleep(failed(failure).toNanos());
        }
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private void succeeded() {
    if (failures > 0) {
      failures = 0;
      health = new Health(null, Instant.now());
      LOG.log(Level.INFO, "{0} works again.", name);
    }
  }

  /** Returns the delay before the next step. An outage is logged once for each of its codes. */
  private Duration failed(Throwable failure) {
    failures++;
    String code =
        failure instanceof RestanteClientException call
            ? call.codeName()
            : failure.getClass().getSimpleName();
    if (!code.equals(health.code())) {
      health = new Health(code, failures == 1 ? Instant.now() : health.since());
      LOG.log(Level.WARNING, "{0} retries after {1}", name, describe(failure));
    }
    return failure instanceof RestanteClientException call
        ? RETRIES.withJitter(failures, call)
        : RETRIES.after(failures);
  }

  /** The message of a foreign exception may quote a body or a token. */
  private static String describe(Throwable failure) {
    return failure instanceof RestanteClientException call
        ? call.codeName() + ": " + call.detail()
        : failure.getClass().getName();
  }
}

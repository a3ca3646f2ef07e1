package io.restante.client.session;

import io.restante.client.error.RestanteClientException;
import io.restante.client.http.Backoff;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/**
 * One thread that runs a step for each key that is due, such as a peer. Keys take turns, and a
 * failed step delays only its own key. Each key has at most one planned step.
 */
final class StepLoop {
  static final Optional<Duration> AGAIN = Optional.of(Duration.ZERO);
  static final Optional<Duration> IDLE = Optional.empty();

  private static final int STOP_SECONDS = 30;

  interface Step {
    /** Returns the delay before the next step, or nothing to wait for {@link StepLoop#wake}. */
    Optional<Duration> run(String key) throws Exception;
  }

  private record Plan(String key, long dueNanos, int failures) {
    long remainingNanos() {
      return dueNanos - System.nanoTime();
    }
  }

  private final Map<String, Plan> plans = new HashMap<>();
  private final Thread thread;
  private final Backoff backoff;
  private final Step step;
  private final BiConsumer<String, Throwable> onFailure;
  private volatile boolean stopped;

  StepLoop(String name, Backoff backoff, Step step, BiConsumer<String, Throwable> onFailure) {
    this.thread = new Thread(this::run, "restante-session-" + name);
    this.backoff = backoff;
    this.step = step;
    this.onFailure = onFailure;
  }

  void start(List<String> keys) {
    keys.forEach(this::wake);
    thread.start();
  }

  /** Makes a key due, unless it waits after a failure. */
  void wake(String key) {
    plan(key, Duration.ZERO, 0);
  }

  /** Makes a key due, even if it waits after a failure. */
  synchronized void wakeNow(String key) {
    plans.remove(key);
    wake(key);
  }

  /** Interrupts the running step, and waits for it. A step may stop its own loop. */
  void stop() {
    stopped = true;
    if (thread.equals(Thread.currentThread())) {
      return;
    }
    thread.interrupt();
    try {
      TimeUnit.SECONDS.timedJoin(thread, STOP_SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void run() {
    while (!stopped) {
      awaitDue().ifPresent(this::runStep);
    }
  }

  private void runStep(Plan due) {
    try {
      step.run(due.key()).ifPresent(delay -> plan(due.key(), delay, 0));
    } catch (Exception | Error failure) {
      if (stopped) {
        return;
      }
      int failures = due.failures() + 1;
      plan(
          due.key(),
          failure instanceof RestanteClientException request
              ? backoff.withJitter(failures, request)
              : backoff.after(failures),
          failures);
      if (failures == 1) {
        // The key may be the name of a device, which is personal.
        ListenerCalls.warn(thread.getName() + " has failed and will retry", failure);
      }
      onFailure.accept(due.key(), failure);
    }
  }

  /** Keeps the plan after a failure, or else the earlier one. */
  private synchronized void plan(String key, Duration delay, int failures) {
    Plan present = plans.get(key);
    if (present == null
        || failures > 0
        || (present.failures() == 0 && delay.toNanos() < present.remainingNanos())) {
      plans.put(key, new Plan(key, System.nanoTime() + delay.toNanos(), failures));
      notifyAll();
    }
  }

  /**
   * Returns nothing after an interrupt. Only {@link #stop} ends the loop, not the interrupt of a
   * handler.
   */
  private synchronized Optional<Plan> awaitDue() {
    try {
      while (true) {
        Optional<Plan> first =
            plans.values().stream().min((a, b) -> Long.signum(a.dueNanos() - b.dueNanos()));
        long remaining = first.map(Plan::remainingNanos).orElse(Long.MAX_VALUE);
        if (remaining <= 0) {
          return first.map(plan -> plans.remove(plan.key()));
        }
        TimeUnit.NANOSECONDS.timedWait(this, remaining);
      }
    } catch (InterruptedException e) {
      return Optional.empty();
    }
  }
}

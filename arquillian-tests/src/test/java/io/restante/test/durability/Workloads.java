package io.restante.test.durability;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.restante.test.harness.Together;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** Workloads that share kills. If one fails, the others go on, and each has its own result. */
public final class Workloads implements AutoCloseable {

  /** Longer steps are printed, so that the log of a build shows which workload nears its limit. */
  private static final int SLOW_STEP_SECONDS = 20;

  private final List<Workload> all;
  private final Map<Workload, Throwable> failures = new ConcurrentHashMap<>();

  public Workloads(Workload... all) {
    this.all = List.of(all);
  }

  public void start() {
    all.forEach(workload -> attempt(workload, Workload::start));
  }

  /** Waits for one workload after another. The earlier ones continue to work. */
  public void awaitProgress() {
    all.forEach(workload -> attempt(workload, Workload::awaitProgress));
  }

  /** Verifies all workloads at the same time, so that none loads the server longer than needed. */
  public void verify() {
    Together.call(all.size(), i -> attempt(all.get(i), Workload::verify));
  }

  /** Returns one test for each workload, which fails if a step of the workload has failed. */
  public Stream<DynamicTest> results() {
    return all.stream()
        .map(workload -> dynamicTest(workload.getClass().getSimpleName(), () -> report(workload)));
  }

  private void report(Workload workload) {
    if (failures.containsKey(workload)) {
      // The summary of a build has only the message.
      Throwable failure = failures.get(workload);
      throw new AssertionError(
          "%s failed: %s".formatted(workload.getClass().getSimpleName(), failure), failure);
    }
  }

  @Override
  public void close() {
    all.forEach(Workload::close);
  }

  /** Runs the step unless an earlier one has failed. Returns the workload. */
  private Workload attempt(Workload workload, ThrowingConsumer<Workload> step) {
    if (!failures.containsKey(workload)) {
      long begun = System.nanoTime();
      try {
        step.accept(workload);
      } catch (Throwable e) {
        failures.put(workload, e);
      }
      long seconds = Duration.ofNanos(System.nanoTime() - begun).toSeconds();
      if (seconds >= SLOW_STEP_SECONDS) {
        System.out.printf(
            "A step of %s took %d s.%n", workload.getClass().getSimpleName(), seconds);
      }
    }
    return workload;
  }
}

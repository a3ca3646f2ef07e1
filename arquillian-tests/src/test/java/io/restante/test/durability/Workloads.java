package io.restante.test.durability;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.restante.test.harness.Together;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.ThrowingConsumer;

/**
 * Workloads that share kills. If one fails, the others go on, and each has its own result.
 *
 * <p>A workload that makes no progress before a kill is repeated once, visibly. A lost message can
 * also stop the progress. So the workload is verified first, and is repeated only if it has kept
 * all guarantees. Any other failure is final, also a wait of the verification that times out.
 */
final class Workloads implements AutoCloseable {
  /** The report of a build lists the lines that begin with this text. */
  static final String REPEATED = "[repeated] ";

  /** Longer steps are printed, so that the log of a build shows which workload nears its limit. */
  private static final int SLOW_STEP_SECONDS = 20;

  private final List<Attempt> all = new ArrayList<>();

  private Workloads() {}

  /** Runs the workloads through the kills. Returns one test for each workload. */
  static Stream<DynamicTest> run(List<Supplier<Workload>> kinds, List<Runnable> kills) {
    return run(kinds, kills, System.out::println);
  }

  static Stream<DynamicTest> run(
      List<Supplier<Workload>> kinds, List<Runnable> kills, Consumer<String> log) {
    List<Attempt> results = new ArrayList<>(attempt(kinds, kills));
    List<Attempt> stalled = results.stream().filter(Attempt::hasOnlyStalled).toList();
    if (!stalled.isEmpty()) {
      for (Attempt each : stalled) {
        log.accept(REPEATED + each.name() + " kept its guarantees, but stalled: " + each.stall);
      }
      results.removeAll(stalled);
      results.addAll(attempt(stalled.stream().map(each -> each.kind).toList(), kills));
    }
    return results.stream().map(each -> dynamicTest(each.name(), each::report));
  }

  private static List<Attempt> attempt(List<Supplier<Workload>> kinds, List<Runnable> kills) {
    try (Workloads workloads = new Workloads()) {
      List<Attempt> all = workloads.all;
      kinds.forEach(kind -> all.add(new Attempt(kind)));
      all.forEach(each -> each.step(Workload::start));
      for (Runnable kill : kills) {
        // One workload after another. The earlier ones continue to work.
        all.forEach(Attempt::awaitProgress);
        kill.run();
      }
      // All at the same time, so that none loads the server longer than needed.
      Together.call(all.size(), i -> all.get(i).step(Workload::verify));
      return all;
    }
  }

  @Override
  public void close() {
    all.forEach(each -> each.workload.close());
  }

  /** One run of a workload. */
  private static final class Attempt {
    private final Supplier<Workload> kind;
    private final Workload workload;
    private ConditionTimeoutException stall;
    private Throwable failure;

    Attempt(Supplier<Workload> kind) {
      this.kind = kind;
      this.workload = kind.get();
    }

    String name() {
      return workload.getClass().getSimpleName();
    }

    boolean hasOnlyStalled() {
      return stall != null && failure == null;
    }

    void awaitProgress() {
      if (stall == null) {
        step(
            running -> {
              try {
                running.awaitProgress();
              } catch (ConditionTimeoutException e) {
                stall = e;
              }
            });
      }
    }

    /** Runs the step unless an earlier one has failed. */
    Attempt step(ThrowingConsumer<Workload> step) {
      if (failure == null) {
        long begun = System.nanoTime();
        try {
          step.accept(workload);
        } catch (Throwable e) {
          failure = e;
        }
        long seconds = Duration.ofNanos(System.nanoTime() - begun).toSeconds();
        if (seconds >= SLOW_STEP_SECONDS) {
          System.out.printf("A step of %s took %d s.%n", name(), seconds);
        }
      }
      return this;
    }

    /** The summary of a build has only the message, so the message repeats the cause. */
    void report() {
      if (failure != null) {
        throw new AssertionError("%s failed: %s".formatted(name(), failure), failure);
      }
      if (stall != null) {
        throw new AssertionError("%s made no progress twice: %s".formatted(name(), stall), stall);
      }
    }
  }
}

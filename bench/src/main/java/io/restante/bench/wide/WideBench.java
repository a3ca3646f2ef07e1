package io.restante.bench.wide;

import io.restante.bench.BenchForm;
import io.restante.bench.Load;
import io.restante.server.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Runs the {@link Cases} on this build, and on an earlier one if there is one. */
public final class WideBench {
  /** The machine and the compiled code change during a run, so the plain cases are repeated. */
  private static final int CASES_BETWEEN_PLAIN = 30;

  private static final int SMALLEST = 5;

  private final BenchForm form;
  private final List<MeasuredBuild> builds;
  private final Path files;
  private final Ranking ranking = new Ranking();

  private WideBench(BenchForm form, List<MeasuredBuild> builds, Path files) {
    this.form = form;
    this.builds = builds;
    this.files = files;
  }

  /** Runs the form, and prints and writes its results. Returns false if a case has failed. */
  public static boolean run(BenchForm form, Path directory) throws IOException {
    List<WideCase> cases = selected();
    Path files = directory.resolve("wide");
    Directories.delete(files);
    Files.createDirectories(files);
    try (MeasuredBuild current = MeasuredBuild.current(directory);
        MeasuredBuild earlier = MeasuredBuild.earlier(directory)) {
      List<MeasuredBuild> builds = Stream.of(current, earlier).filter(Objects::nonNull).toList();
      WideBench bench = new WideBench(form, builds, files);
      bench.measureAll(cases);
      return bench.ranking.report(directory);
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the cases that begin with a prefix in {@code bench.cases}, without the plain ones. */
  private static List<WideCase> selected() {
    List<String> prefixes = List.of(System.getProperty("bench.cases", "").split(",", -1));
    for (String prefix : prefixes) {
      if (Cases.ALL.stream().noneMatch(each -> each.name().startsWith(prefix))) {
        throw new IllegalArgumentException(
            "No case begins with \"%s\". bench.cases takes prefixes of these names: %s"
                .formatted(prefix, Cases.ALL.stream().map(WideCase::name).toList()));
      }
    }
    return Cases.ALL.stream()
        .filter(each -> !each.isPlain() && prefixes.stream().anyMatch(each.name()::startsWith))
        .toList();
  }

  private void measureAll(List<WideCase> cases) {
    List<WideCase> plain = Cases.ALL.stream().filter(WideCase::isPlain).toList();
    for (MeasuredBuild build : builds) {
      Load.repeatFor(
          form.warmUp(), () -> plain.forEach(each -> trial(each, build, small(each) * 10)));
    }
    for (int i = 0; i < cases.size(); i++) {
      if (i % CASES_BETWEEN_PLAIN == 0) {
        plain.forEach(this::measure);
      }
      measure(cases.get(i));
    }
    plain.forEach(this::measure);
  }

  private void measure(WideCase measured) {
    builds.stream().filter(build -> build.has(measured)).forEach(build -> measure(measured, build));
  }

  private void measure(WideCase measured, MeasuredBuild build) {
    long start = System.nanoTime();
    int small = small(measured);
    String outcome = "done";
    try {
      // The first trial loads the classes of the operation, and does not count.
      trial(measured, build, small);
      for (int round = 0; round < form.rounds(); round++) {
        ranking.add(
            build, measured, trial(measured, build, small), trial(measured, build, small * 10));
      }
    } catch (RuntimeException failure) {
      failure.printStackTrace(System.out);
      ranking.fail(build, measured, failure);
      outcome = "FAILED";
    }
    System.out.printf(
        "[bench] %s on %s: %s after %.1f s%n",
        measured.name(), build.name(), outcome, (System.nanoTime() - start) / 1e9);
  }

  /** A plain case is only the unit of the others, so a larger input would waste time. */
  private static int small(WideCase measured) {
    long scale = measured.isPlain() ? Math.min(100, CaseTrial.SCALE) : CaseTrial.SCALE;
    return Math.max(SMALLEST, Math.toIntExact(measured.size() * scale / 1_000));
  }

  /** Runs a trial in a thread of its own, so that a case that hangs does not end the others. */
  private ItemCost trial(WideCase measured, MeasuredBuild build, int size) {
    try (CaseTrial trial = new CaseTrial(build, size, files)) {
      FutureTask<ItemCost> cost = new FutureTask<>(() -> trial.run(measured));
      Thread.ofPlatform().name(measured.name()).daemon().start(cost);
      return cost.get(CaseTrial.LIMIT.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } catch (TimeoutException e) {
      throw new IllegalStateException("No end after " + CaseTrial.LIMIT.toMinutes() + " minutes.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}

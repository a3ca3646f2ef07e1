package io.restante.bench;

import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Warms systems up until they are steady: the JIT compilers are nearly idle, and then three rounds
 * in a row agree within 10 %. The report names each rate that never does.
 *
 * @param figures gets these notes
 * @param limit the longest time of each of the two steps
 */
public record WarmUp(Figures figures, Duration limit) {
  private static final int AGREEING = 3;
  private static final double SPREAD = 1.1;
  private static final int MAX_ROUNDS = 30;
  private static final Duration LONGEST_COMPILING = Duration.ofMinutes(5);

  /** Creates a warm-up that only the limits of its two steps end early. */
  public WarmUp(Figures figures) {
    this(figures, Duration.ofDays(1));
  }

  /** Returns a warm-up whose steps end early in a short trial of a form. */
  public static WarmUp limited(Figures figures, BenchForm form) {
    return new WarmUp(figures, form.warmUp().multipliedBy(4));
  }

  /** Repeats a load for some time, and then until it is steady. */
  public void load(String name, Duration atLeast, Supplier<Load> load) {
    rounds(atLeast, dropped -> dropped.add(name, load.get().perSecond()));
  }

  /**
   * Repeats a round for some time, and then until each of its rates has been steady. Three slow
   * rounds can agree while a JIT compiler is busy, so this first waits for the compilers.
   */
  public void rounds(Duration atLeast, Consumer<Figures> round) {
    inTurn(atLeast, List.of(round));
  }

  /**
   * Runs the rounds of several cases in turn, so that the JIT compilers see all their code. Then
   * repeats each case until it is steady.
   */
  public void inTurn(Duration atLeast, List<Consumer<Figures>> cases) {
    List<Figures> dropped = cases.stream().map(round -> new Figures()).toList();
    Runnable all =
        () -> IntStream.range(0, cases.size()).forEach(i -> cases.get(i).accept(dropped.get(i)));
    Load.repeatFor(atLeast, all);
    if (!compilersBecomeIdle(all)) {
      figures.note("warm-up of " + dropped.get(0).names().get(0), "A JIT compiler is still busy.");
    }
    for (int i = 0; i < cases.size(); i++) {
      awaitSteady(dropped.get(i), cases.get(i));
    }
  }

  private void awaitSteady(Figures dropped, Consumer<Figures> round) {
    long start = System.nanoTime();
    Set<String> steady = new HashSet<>();
    List<String> unsteady = List.of();
    for (int i = 0; i < MAX_ROUNDS; i++) {
      round.accept(dropped);
      dropped.names().stream()
          .filter(name -> !isRate(name) || agree(dropped.samples(name)))
          .forEach(steady::add);
      unsteady = dropped.names().stream().filter(name -> !steady.contains(name)).toList();
      if (unsteady.isEmpty()) {
        return;
      }
      if (System.nanoTime() - start > limit.toNanos()) {
        break;
      }
    }
    unsteady.forEach(
        name -> figures.note(name, "No three rounds of the warm-up agreed within 10 %."));
  }

  private boolean compilersBecomeIdle(Runnable round) {
    long start = System.nanoTime();
    while (Compilers.areBusyDuring(round)) {
      if (System.nanoTime() - start > Math.min(LONGEST_COMPILING.toNanos(), limit.toNanos())) {
        return false;
      }
    }
    return true;
  }

  private static boolean isRate(String figure) {
    return !figure.contains("cpuMicros") && !figure.contains("Millis");
  }

  /** Returns true if the last rounds agree. */
  static boolean agree(List<Double> rates) {
    if (rates.size() < AGREEING) {
      return false;
    }
    List<Double> last = rates.subList(rates.size() - AGREEING, rates.size());
    return Collections.max(last) <= SPREAD * Collections.min(last);
  }
}

package io.restante.bench;

import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Warms systems up until they are steady: three rounds in a row agree within 10 %. The report names
 * each rate that never does.
 *
 * @param figures gets these notes
 */
public record WarmUp(Figures figures) {
  private static final int AGREEING = 3;
  private static final double SPREAD = 1.1;
  private static final int MAX_ROUNDS = 12;

  /** Repeats a load for some time, and then until it is steady. */
  public void load(String name, Duration atLeast, Supplier<Load> load) {
    rounds(atLeast, dropped -> dropped.add(name, load.get().perSecond()));
  }

  /**
   * Repeats a round for some time, and then until each of its rates has been steady. Three slow
   * rounds can agree while the JIT compiler is busy, so the time must cover most of its work.
   */
  public void rounds(Duration atLeast, Consumer<Figures> round) {
    Figures dropped = new Figures();
    Load.repeatFor(atLeast, () -> round.accept(dropped));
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
    }
    unsteady.forEach(
        name -> figures.note(name, "No three rounds of the warm-up agreed within 10 %."));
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

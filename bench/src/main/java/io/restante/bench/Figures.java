package io.restante.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The results of the benchmark: samples with fixed names, and ratios between them. */
public final class Figures {
  private final Map<String, List<Double>> samples = new LinkedHashMap<>();
  private final Map<String, String> notes = new LinkedHashMap<>();
  private final Map<String, Double> ratios = new LinkedHashMap<>();

  public void add(String name, double value) {
    samples.computeIfAbsent(name, n -> new ArrayList<>()).add(value);
  }

  /** Adds the latencies of a load: the median and the 99th percentile. */
  public void addMillis(String name, Load load) {
    add(name + ".p50Millis", load.micros().getValueAtPercentile(50) / 1e3);
    add(name + ".p99Millis", load.micros().getValueAtPercentile(99) / 1e3);
  }

  /** Prints the medians of the figures whose names have this prefix. */
  public void print(String prefix) {
    names().stream()
        .filter(name -> name.startsWith(prefix))
        .forEach(name -> System.out.printf("[bench] %s: %,.1f%n", name, median(name)));
  }

  public void note(String name, String text) {
    notes.put(name, text);
    System.out.println("[bench] " + name + ": " + text);
  }

  /**
   * Adds the median of the ratios of all rounds. Both samples of a round are measured soon after
   * each other, so the ratio depends little on the speed of the machine, which changes.
   *
   * @return the median
   */
  public double ratio(String name, String ours, String theirs) {
    List<Double> dividends = samples.get(ours);
    List<Double> divisors = samples.get(theirs);
    int rounds = Math.min(dividends.size(), divisors.size());
    double ratio =
        median(IntStream.range(0, rounds).mapToObj(i -> dividends.get(i) / divisors.get(i)));
    ratios.put(name, ratio);
    System.out.printf("[bench] %s: %.2f%n", name, ratio);
    return ratio;
  }

  /** Notes whether a ratio meets its goal. A goal of 0 gets no note. */
  public void noteGoal(String name, double ratio, double goal) {
    if (goal > 0) {
      note(
          name,
          "%.2f %s the goal of %.2f.".formatted(ratio, ratio >= goal ? "meets" : "misses", goal));
    }
  }

  public double median(String name) {
    return median(samples.get(name).stream());
  }

  private static double median(Stream<Double> values) {
    List<Double> sorted = values.sorted().toList();
    return (sorted.get((sorted.size() - 1) / 2) + sorted.get(sorted.size() / 2)) / 2;
  }

  double min(String name) {
    return sorted(name).get(0);
  }

  double max(String name) {
    List<Double> sorted = sorted(name);
    return sorted.get(sorted.size() - 1);
  }

  /** Returns the samples of a figure, in the order of the rounds. */
  List<Double> samples(String name) {
    return List.copyOf(samples.get(name));
  }

  List<String> names() {
    return List.copyOf(samples.keySet());
  }

  Map<String, Double> ratios() {
    return Collections.unmodifiableMap(ratios);
  }

  Map<String, String> notes() {
    return Collections.unmodifiableMap(notes);
  }

  private List<Double> sorted(String name) {
    List<Double> sorted = new ArrayList<>(samples.get(name));
    Collections.sort(sorted);
    return sorted;
  }
}

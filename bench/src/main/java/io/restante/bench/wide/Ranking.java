package io.restante.bench.wide;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** The results of all cases, ranked by their cost and by their growth. */
final class Ranking {
  private static final int WORST_GROWTH = 20;

  private final Map<MeasuredBuild, Map<WideCase, List<Round>>> rounds = new LinkedHashMap<>();
  private final List<String> failures = new ArrayList<>();

  private record Round(ItemCost small, ItemCost large) {}

  /**
   * The medians of a case on one build.
   *
   * @param plain the cost of the plain operation with its large input
   */
  private record Result(
      String name, ItemCost small, ItemCost large, String plainName, ItemCost plain) {
    @JsonProperty
    double vsPlain() {
      return large.cpuMicros() / plain.cpuMicros();
    }

    @JsonProperty
    double cpuGrowth() {
      return large.cpuMicros() / small.cpuMicros();
    }

    @JsonProperty
    double timeGrowth() {
      return large.micros() / small.micros();
    }

    /** The added KiB keeps a case that allocates almost nothing from looking like growth. */
    @JsonProperty
    double memoryGrowth() {
      return (large.kibibytes() + 1) / (small.kibibytes() + 1);
    }

    /** The added row keeps the few rows of background tasks from looking like growth. */
    @JsonProperty
    double rowGrowth() {
      return (large.rows() + 1) / (small.rows() + 1);
    }

    double growth() {
      return DoubleStream.of(timeGrowth(), cpuGrowth(), memoryGrowth(), rowGrowth())
          .max()
          .orElseThrow();
    }
  }

  void add(MeasuredBuild build, WideCase measured, ItemCost small, ItemCost large) {
    rounds
        .computeIfAbsent(build, _ -> new LinkedHashMap<>())
        .computeIfAbsent(measured, _ -> new ArrayList<>())
        .add(new Round(small, large));
  }

  void fail(MeasuredBuild build, WideCase measured, Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    failures.add("%s on %s: %s".formatted(measured.name(), build.name(), cause));
  }

  /** Prints the tables, and writes them with their JSON. Returns false if a case has failed. */
  boolean report(Path directory) throws IOException {
    Map<String, List<Result>> results = new LinkedHashMap<>();
    rounds.forEach((build, cases) -> results.put(build.name(), ranked(cases)));
    StringBuilder text =
        new StringBuilder(
            "The form `wide` on %d cores, with `bench.scale=%d` and `bench.seed=%d`.%n"
                .formatted(
                    Runtime.getRuntime().availableProcessors(), CaseTrial.SCALE, CaseTrial.SEED));
    text.append("Each figure is for one item. A pair is for the small and the large input.\n");
    results.forEach((build, ranked) -> text.append(costs(build, ranked) + growth(build, ranked)));
    if (results.size() == 2) {
      List<List<Result>> both = List.copyOf(results.values());
      text.append(comparison(both.getFirst(), both.getLast()));
    }
    if (!failures.isEmpty()) {
      text.append("\n## Failed cases\n\n");
      failures.forEach(failure -> text.append("- ").append(failure).append('\n'));
    }
    System.out.println(text);
    Files.writeString(directory.resolve("results.md"), text);
    Files.writeString(
        directory.resolve("results.json"),
        CaseTrial.json(Map.of("form", "wide", "builds", results, "failures", failures)));
    return failures.isEmpty();
  }

  private static List<Result> ranked(Map<WideCase, List<Round>> cases) {
    Map<WideCase.Plain, ItemCost> plain = new HashMap<>();
    cases.keySet().stream()
        .filter(WideCase::isPlain)
        .forEach(each -> plain.put(each.plain(), median(cases.get(each), Round::large)));
    return cases.keySet().stream()
        .filter(each -> plain.containsKey(each.plain()))
        .map(
            each ->
                new Result(
                    each.name(),
                    median(cases.get(each), Round::small),
                    median(cases.get(each), Round::large),
                    each.plain().caseName(),
                    plain.get(each.plain())))
        .sorted(Comparator.comparingDouble(Result::vsPlain).reversed())
        .toList();
  }

  /** Returns the trial with the median processor time, so that its figures belong together. */
  private static ItemCost median(List<Round> all, Function<Round, ItemCost> input) {
    return all.stream()
        .map(input)
        .sorted(Comparator.comparingDouble(ItemCost::cpuMicros))
        .toList()
        .get((all.size() - 1) / 2);
  }

  private static String costs(String build, List<Result> results) {
    return table(
        "Cost on " + build,
        "cpu vs plain | time vs plain | plain | items | time, µs | node, µs | database, µs | rows"
            + " | commits | allocated, KiB",
        results.stream(),
        result ->
            List.of(
                ratio(result.vsPlain()),
                ratio(result.large().micros() / result.plain().micros()),
                result.plainName(),
                pair(result, "%,.0f", ItemCost::items),
                pair(result, "%,.0f", ItemCost::micros),
                pair(result, "%,.0f", ItemCost::nodeMicros),
                pair(result, "%,.0f", ItemCost::databaseMicros),
                pair(result, "%,.1f", ItemCost::rows),
                pair(result, "%.2f", ItemCost::commits),
                pair(result, "%,.0f", ItemCost::kibibytes)));
  }

  private static String growth(String build, List<Result> results) {
    return table(
        "Growth on " + build,
        "growth of time | of cpu | of memory | of rows | cpu, µs | rows",
        results.stream()
            .sorted(Comparator.comparingDouble(Result::growth).reversed())
            .limit(WORST_GROWTH),
        result ->
            List.of(
                ratio(result.timeGrowth()),
                ratio(result.cpuGrowth()),
                ratio(result.memoryGrowth()),
                ratio(result.rowGrowth()),
                pair(result, "%,.0f", ItemCost::cpuMicros),
                pair(result, "%,.1f", ItemCost::rows)));
  }

  private static String comparison(List<Result> current, List<Result> earlier) {
    Map<String, ItemCost> before =
        earlier.stream().collect(Collectors.toMap(Result::name, Result::large));
    return table(
        "This build, divided by the earlier build, for the large input",
        "rate | cpu | rows",
        current.stream()
            .filter(result -> before.containsKey(result.name()))
            .sorted(Comparator.comparing(Result::name)),
        result -> {
          ItemCost then = before.get(result.name());
          return List.of(
              ratio(then.micros() / result.large().micros()),
              ratio(result.large().cpuMicros() / then.cpuMicros()),
              ratio((result.large().rows() + 1) / (then.rows() + 1)));
        });
  }

  private static String table(
      String title, String columns, Stream<Result> rows, Function<Result, List<String>> cells) {
    return "%n## %s%n%n| case | %s |%n|---|%s%n"
            .formatted(title, columns, "---:|".repeat(columns.split("\\|", -1).length))
        + rows.map(row -> "| " + row.name() + " | " + String.join(" | ", cells.apply(row)) + " |\n")
            .collect(Collectors.joining());
  }

  private static String ratio(double value) {
    return "%.2f".formatted(value);
  }

  private static String pair(Result result, String format, ToDoubleFunction<ItemCost> figure) {
    return (format + " → " + format)
        .formatted(figure.applyAsDouble(result.small()), figure.applyAsDouble(result.large()));
  }
}

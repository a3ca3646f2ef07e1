package io.restante.test.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.harness.Metrics;
import io.restante.test.harness.TestServer;
import io.restante.test.start.Timers;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** One answer of {@code /prometheus} or {@code /restante/v1/metrics}. */
record Scrape(String text) {
  static final String GAUGES = "read the gauges of resources";

  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");

  record Series(String name, Map<String, String> labels, double value) {}

  static Scrape now() {
    TestServer.start();
    return new Scrape(Metrics.all(TestServer.process()));
  }

  /** Lets the shared server read its gauges first. */
  static Scrape fresh() {
    Timers.trigger(GAUGES);
    return now();
  }

  /** Returns the series that have some labels, given as names and values in turn. */
  List<Series> series(String name, String... labels) {
    return text.lines()
        .filter(line -> line.startsWith(name + "{"))
        .map(Scrape::parse)
        .filter(
            each ->
                IntStream.range(0, labels.length / 2)
                    .allMatch(i -> labels[2 * i + 1].equals(each.labels().get(labels[2 * i]))))
        .toList();
  }

  /** Returns the value of the only series that has some labels. */
  double value(String name, String... labels) {
    List<Series> found = series(name, labels);
    assertThat(found).as("%s %s", name, List.of(labels)).hasSize(1);
    return found.get(0).value();
  }

  static Series parse(String line) {
    return new Series(
        line.substring(0, line.indexOf('{')),
        LABEL
            .matcher(line)
            .results()
            .collect(Collectors.toMap(label -> label.group(1), label -> label.group(2))),
        Double.parseDouble(line.substring(line.lastIndexOf(' '))));
  }
}

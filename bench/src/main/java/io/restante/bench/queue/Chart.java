package io.restante.bench.queue;

import io.restante.bench.Figures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** A bar chart in SVG of the lives per second of all systems, the fastest first. */
final class Chart {
  private static final String OURS = "Restante";
  private static final Map<String, String> TITLES =
      Map.of(
          "jdbc", "plain JDBC, same tables",
          "jdbcTwoTables", "plain JDBC, two tables",
          "elasticmq", "ElasticMQ, answers first",
          "elasticmqWriteThrough", "ElasticMQ, writes first",
          "artemis", "Artemis",
          "rabbitmq", "RabbitMQ");
  private static final int LINE = 28;
  private static final int LONGEST = 420;

  private Chart() {}

  private record Bar(String title, double rate) {}

  static void write(Path file, Figures figures, Collection<String> peers) {
    List<Bar> bars = new ArrayList<>();
    bars.add(new Bar(OURS + ", two requests", figures.median("queue.lifeWithAck.restante")));
    bars.add(new Bar(OURS + ", three requests", figures.median("queue.life.restante")));
    peers.forEach(
        peer -> bars.add(new Bar(TITLES.get(peer), figures.median("queue.life." + peer))));
    bars.sort(Comparator.comparingDouble(Bar::rate).reversed());
    StringBuilder drawn = new StringBuilder();
    for (int i = 0; i < bars.size(); i++) {
      Bar bar = bars.get(i);
      drawn.append(
          String.format(
              Locale.ROOT,
              """
      <g transform="translate(230 %d)"><text x="-8" y="15" text-anchor="end">%s</text>
      <rect width="%d" height="20" fill="%s"/><text x="%3$d" dx="6" y="15">%5$,.0f</text></g>
      """,
              40 + i * LINE,
              bar.title(),
              Math.round(LONGEST * bar.rate() / bars.get(0).rate()),
              bar.title().startsWith(OURS) ? "#1d5fa8" : "#9aa5b1",
              bar.rate()));
    }
    try {
      Files.writeString(
          file,
          """
      <svg xmlns="http://www.w3.org/2000/svg" width="720" height="%d" font-family="sans-serif" font-size="14" role="img">
      <title>%2$s</title>
      <rect width="100%%" height="100%%" fill="#fff"/>
      <text x="12" y="24" font-weight="bold">%2$s</text>
      %3$s</svg>
      """
              .formatted(
                  48 + bars.size() * LINE,
                  "Messages per second, each sent, received and acknowledged",
                  drawn));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

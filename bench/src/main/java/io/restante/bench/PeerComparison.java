package io.restante.bench;

import io.restante.bench.queue.AmqpBench;
import io.restante.bench.queue.QueueBench;
import io.restante.bench.step.StepBench;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The form {@code comparison}: one run for the table and the chart that README shows. */
final class PeerComparison {
  /** A case or a system: its name in the figures, and its title. */
  private record Named(String name, String title) {}

  private static final List<Named> CASES =
      List.of(
          new Named("step.slots16", "bean: receive, write a row, send; 16 at a time"),
          new Named("step.slots1", "the same, one at a time"),
          new Named("amqp.step.clients1", "one client that waits for each answer"),
          new Named("amqp.step.clients64", "64 such clients"),
          new Named("amqp.longStream", "a stream with 256 messages in flight"),
          new Named("amqp.batches", "batches of 100, 8 clients"),
          new Named("amqp.manyQueues", "64 clients on 10,000 queues"));

  private static final List<Named> SYSTEMS =
      List.of(
          new Named("restante", "Restante"),
          new Named("artemis", "Artemis"),
          new Named("artemisJdbc", "Artemis, JDBC store"),
          new Named("rabbitmq", "RabbitMQ"));

  private PeerComparison() {}

  /** Measures all cases, and writes {@code comparison.md} and {@code comparison.svg}. */
  static void run(BenchForm form, Costs costs, Path directory) throws IOException {
    Figures figures = costs.figures();
    new StepBench(form, costs.servers(), figures).run(directory, List.of("slots16", "slots1"));
    AmqpBench.run(
        form,
        costs,
        directory,
        List.of("step", "long-stream", "batches", "many-queues"),
        SYSTEMS.stream().map(Named::name).toList());
    Files.writeString(directory.resolve("comparison.md"), table(figures));
    Files.writeString(directory.resolve("comparison.svg"), chart(figures));
  }

  private static String table(Figures figures) {
    StringBuilder table = new StringBuilder("| messages/s |");
    SYSTEMS.forEach(system -> table.append(' ').append(system.title()).append(" |"));
    table.append("\n|---|").append("---:|".repeat(SYSTEMS.size())).append('\n');
    for (Named load : CASES) {
      table.append("| ").append(load.title()).append(" |");
      SYSTEMS.forEach(system -> table.append(cell(figures, load, system)).append(" |"));
      table.append('\n');
    }
    return table.toString();
  }

  private static String cell(Figures figures, Named load, Named system) {
    String rate = load.name() + "." + system.name();
    if (!figures.names().contains(rate)) {
      return "";
    }
    Double ratio = figures.ratios().get(load.name() + "." + QueueBench.versus(system.name()));
    return ratio == null
        ? String.format(Locale.ROOT, " **%,.0f**", figures.median(rate))
        : String.format(Locale.ROOT, " %,.0f (%.2f)", figures.median(rate), ratio);
  }

  private static String chart(Figures figures) {
    Chart chart = new Chart("Messages per second. Each case has its own scale");
    for (Named load : CASES) {
      List<Chart.Bar> bars = new ArrayList<>();
      for (Named system : SYSTEMS) {
        String rate = load.name() + "." + system.name();
        if (figures.names().contains(rate)) {
          bars.add(new Chart.Bar(system.title(), figures.median(rate)));
        }
      }
      chart.add(load.title(), bars);
    }
    return chart.svg();
  }
}

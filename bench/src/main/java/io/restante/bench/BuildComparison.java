package io.restante.bench;

import io.restante.bench.queue.QueueClient;
import io.restante.bench.queue.RestQueues;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * A comparison of an earlier build of Restante with the current one. Each round measures both
 * builds, one after the other.
 *
 * <ul>
 *   <li>{@code mailboxes}: the life of a hundred envelopes, which are pulled and acknowledged
 *       together
 *   <li>{@code envelopes}: the life of one envelope, with three requests
 *   <li>{@code queues}: the life of one message, with three requests
 *   <li>{@code lives}: the same in one queue, with the acknowledgement in the next receive
 *   <li>{@code pages}: the life of a hundred messages, with three requests
 *   <li>{@code sends}: one send of a message
 *   <li>{@code one-client}: the same, by a single client
 *   <li>{@code both}: {@code mailboxes} and {@code queues} at the same time
 * </ul>
 */
final class BuildComparison {
  private static final String MAILBOX = "mailbox-";
  private static final String QUEUE = "queue-";
  private static final int QUEUES = 8;
  private static final int PAGE_CLIENTS = 8;
  private static final String FILLED = "filled-";
  private static final List<String> SCENARIOS =
      List.of("mailboxes", "envelopes", "queues", "lives", "pages", "sends", "one-client", "both");

  private final BenchForm form;
  private final Figures figures;
  private final List<String> scenarios;

  BuildComparison(BenchForm form, Figures figures) {
    this.form = form;
    this.figures = figures;
    this.scenarios = form.select(SCENARIOS);
  }

  /**
   * Runs the comparison.
   *
   * @param earlierEar the EAR of the earlier build
   */
  void run(Path directory, Path earlierEar) {
    try (Servers earlier =
            new Servers(
                directory.resolve("earlier"),
                earlierEar,
                System.getProperty("bench.earlier-url", ""),
                UnaryOperator.identity());
        Servers present = new Servers(directory.resolve("servers"))) {
      prepare("earlier", earlier);
      prepare("present", present);
      for (String scenario : scenarios) {
        form.alternate(
            () -> measure(scenario + ".earlier", scenario, earlier),
            () -> measure(scenario + ".present", scenario, present));
        for (String figure : List.of("perSecond", "cpuMicrosServer", "cpuMicrosDatabase")) {
          String name = scenario + ".%s." + figure;
          figures.ratio(
              scenario + "." + figure, name.formatted("present"), name.formatted("earlier"));
        }
      }
    }
  }

  private void measure(String figure, String scenario, Servers servers) {
    Servers.Cpu before = servers.cpu();
    Lives lives = lives(scenario, servers, form);
    Servers.Cpu cpu = servers.cpu().since(before);
    figures.add(figure + ".perSecond", lives.perSecond());
    figures.add(figure + ".cpuMicrosServer", cpu.server().toNanos() / 1e3 / lives.count());
    figures.add(figure + ".cpuMicrosDatabase", cpu.database().toNanos() / 1e3 / lives.count());
  }

  private void prepare(String build, Servers servers) {
    servers.rest().makeMailboxes(MAILBOX, form.connections());
    servers.queues().make(QUEUE, QUEUES);
    servers.queues().make(FILLED, QUEUES);
    for (String scenario : scenarios) {
      new WarmUp(figures)
          .rounds(
              form.warmUp().dividedBy(scenarios.size()),
              dropped ->
                  dropped.add(scenario + "." + build, lives(scenario, servers, form).perSecond()));
    }
  }

  private static Lives lives(String scenario, Servers servers, BenchForm form) {
    int half = form.connections() / 2;
    return switch (scenario) {
      case "mailboxes" -> envelopes(servers, form, form.connections(), 100);
      case "envelopes" -> envelopes(servers, form, form.connections(), 1);
      case "queues" -> queues(servers, form, form.connections());
      case "lives" ->
          Lives.of(
              Load.closed(
                  form.connections(),
                  form.round(),
                  i -> QueueClient.life(servers.queues().openWithAcks(QUEUE + 0))));
      case "pages" -> pages(servers.queues(), form);
      case "sends" -> sends(servers, form, form.connections());
      case "one-client" -> sends(servers, form, 1);
      default -> {
        CompletableFuture<Lives> queues =
            CompletableFuture.supplyAsync(() -> queues(servers, form, half));
        yield envelopes(servers, form, half, 100).plus(queues.join());
      }
    };
  }

  private static Lives pages(RestQueues queues, BenchForm form) {
    return Lives.of(Load.closed(PAGE_CLIENTS, form.round(), i -> queues.pageLife(QUEUE + 0)));
  }

  private static Lives sends(Servers servers, BenchForm form, int clients) {
    return Lives.of(
        Load.closed(
            clients,
            form.round(),
            i -> QueueClient.enqueuer(servers.queues().open(FILLED + i % QUEUES))));
  }

  private static Lives envelopes(Servers servers, BenchForm form, int clients, int together) {
    return Lives.of(
        Load.closed(clients, form.round(), i -> servers.rest().life(MAILBOX + i, together)));
  }

  private static Lives queues(Servers servers, BenchForm form, int clients) {
    return Lives.of(
        Load.closed(
            clients,
            form.round(),
            i -> QueueClient.life(servers.queues().open(QUEUE + i % QUEUES))));
  }

  /** The envelopes and messages that went through a scenario. */
  private record Lives(double perSecond, long count) {
    static Lives of(Load load) {
      return new Lives(load.perSecond(), load.messages());
    }

    Lives plus(Lives others) {
      return new Lives(perSecond + others.perSecond, count + others.count);
    }
  }
}

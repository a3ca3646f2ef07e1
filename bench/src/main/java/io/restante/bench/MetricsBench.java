package io.restante.bench;

import com.sun.net.httpserver.HttpServer;
import io.restante.bench.queue.QueueClient;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Measures what metrics and traces cost with 10,000 queues. Three sides take turns:
 *
 * <ul>
 *   <li>{@code quiet}: a node that reads no gauges, and that nothing scrapes
 *   <li>{@code metrics}: the same node, with a reading and a scrape in each round
 *   <li>{@code traces}: a second installation, which is quiet but has a span for each request
 * </ul>
 */
final class MetricsBench {
  private static final String QUEUE = "queue-";
  private static final int QUEUES = 10_000;
  private static final int REPEATS = 3;
  private static final int ROUNDS_AT_REST = 12;

  private final BenchForm form;
  private final Figures figures;

  /**
   * @param gauges controls the timer that reads the gauges
   */
  private record Node(Servers servers, Consumer<String> gauges) {}

  MetricsBench(BenchForm form, Figures figures) {
    this.form = form;
    this.figures = figures;
  }

  void run(Path directory) throws IOException {
    List<String> cases = form.select(List.of("metrics", "traces"));
    try (Servers servers = new Servers(directory.resolve("servers"))) {
      Node node = prepare("metrics", servers);
      if (cases.contains("metrics")) {
        measureAtRest(node);
        form.alternate(() -> measure("quiet", node, false), () -> measure("metrics", node, true));
        ratios("metrics", "quiet");
      }
      if (cases.contains("traces")) {
        compareTraces(directory, node);
      }
    }
  }

  private void compareTraces(Path directory, Node plain) throws IOException {
    HttpServer collector = startCollector();
    try (Servers servers =
        new Servers(
            directory.resolve("traces"),
            node ->
                node.alsoConfiguredBy("91-traces")
                    .environment(
                        "RESTANTE_OTLP_ENDPOINT",
                        "http://127.0.0.1:" + collector.getAddress().getPort()))) {
      Node traced = prepare("traces", servers);
      form.alternate(
          () -> measure("noTraces", plain, false), () -> measure("traces", traced, false));
      ratios("traces", "noTraces");
    } finally {
      collector.stop(0);
    }
  }

  private void ratios(String side, String other) {
    for (String figure : List.of(".perSecond", ".cpuMicros")) {
      figures.ratio(side + figure + ".vs." + other, side + figure, other + figure);
    }
  }

  /** Stops the timer of the gauges, so that it runs only in the rounds that trigger it. */
  private Node prepare(String name, Servers servers) {
    Node node = new Node(servers, servers.management().timer("read the gauges of resources"));
    node.gauges().accept("suspend");
    servers.queues().make(QUEUE, QUEUES);
    Load.times(
        form.connections(),
        form.stored()[0],
        i -> QueueClient.enqueuer(servers.queues().openAny(QUEUE, QUEUES, i)));
    new WarmUp(figures).load(name, form.warmUp(), () -> round(node, true, new Figures()));
    return node;
  }

  private void measure(String side, Node node, boolean observed) {
    Servers.Cpu before = node.servers().cpu();
    Load load = round(node, observed, figures);
    Servers.Cpu cpu = node.servers().cpu().since(before);
    figures.add(side + ".perSecond", load.perSecond());
    figures.add(
        side + ".cpuMicros", cpu.server().plus(cpu.database()).toNanos() / 1e3 / load.messages());
  }

  /** A round is shorter than the interval of the timer, which makes the cost easier to see. */
  private Load round(Node node, boolean observed, Figures into) {
    CompletableFuture<Void> observing =
        CompletableFuture.runAsync(
            () -> {
              if (observed) {
                node.gauges().accept("trigger");
                time(into, "scrapeUnderLoad", node.servers().management()::scrape);
              }
            },
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
    int seed = ThreadLocalRandom.current().nextInt();
    Load load =
        Load.closed(
            form.connections(),
            form.round(),
            i -> QueueClient.life(node.servers().queues().openAny(QUEUE, QUEUES, seed + i)));
    observing.join();
    return load;
  }

  /** Repeats the work, because the processor time of a process has steps of 10 ms. */
  private void measureAtRest(Node node) {
    ManagementPort port = node.servers().management();
    Map<String, Runnable> works =
        new TreeMap<>(
            Map.of("reading", () -> node.gauges().accept("trigger"), "scrape", port::scrape));
    for (int round = 0; round < ROUNDS_AT_REST; round++) {
      works.forEach(
          (name, work) -> {
            Servers.Cpu before = node.servers().cpu();
            IntStream.range(0, REPEATS).forEach(i -> time(figures, name, work));
            Servers.Cpu cpu = node.servers().cpu().since(before);
            figures.add(name + ".cpuMillisServer", cpu.server().toNanos() / 1e6 / REPEATS);
            figures.add(name + ".cpuMillisDatabase", cpu.database().toNanos() / 1e6 / REPEATS);
          });
    }
    String scrape = port.scrape();
    figures.add(
        "scrape.series", (double) scrape.lines().filter(line -> !line.startsWith("#")).count());
    figures.add("scrape.kibibytes", scrape.length() / 1024.0);
  }

  private static void time(Figures into, String name, Runnable work) {
    long start = System.nanoTime();
    work.run();
    into.add(name + ".millis", (System.nanoTime() - start) / 1e6);
  }

  private static HttpServer startCollector() throws IOException {
    HttpServer collector =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    collector.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            exchange.sendResponseHeaders(200, -1);
          }
        });
    collector.start();
    return collector;
  }
}

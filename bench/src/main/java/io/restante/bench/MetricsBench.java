package io.restante.bench;

import com.sun.net.httpserver.HttpServer;
import io.restante.bench.queue.QueueClient;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Measures what metrics and traces cost with 10,000 queues. Three installations take turns:
 *
 * <ul>
 *   <li>{@code plain}: a build without gauges of resources and metrics of requests, with WildFly's
 *       statistics off, and without scrapes
 *   <li>{@code metrics}: this build, with a scrape and a reading of the gauges in each round
 *   <li>{@code traces}: the same, with a span for each request
 * </ul>
 */
final class MetricsBench {
  private static final String QUEUE = "queue-";
  private static final int QUEUES = 10_000;

  private final BenchForm form;
  private final Figures figures;

  /**
   * @param gauges controls the timer that reads the gauges; null in the plain build
   */
  private record Side(String name, Servers servers, Consumer<String> gauges) {}

  MetricsBench(BenchForm form, Figures figures) {
    this.form = form;
    this.figures = figures;
  }

  void run(Path directory, Path plainEar) throws IOException {
    Path ear = Path.of(System.getProperty("restante.ear"));
    HttpServer collector = startCollector();
    try (Servers plain =
            new Servers(
                directory.resolve("earlier"),
                plainEar,
                node ->
                    node.property("wildfly.undertow.statistics-enabled", "false")
                        .property("wildfly.ejb3.statistics-enabled", "false"));
        Servers metrics = new Servers(directory.resolve("servers"));
        Servers traces =
            new Servers(
                directory.resolve("traces"),
                ear,
                node ->
                    node.alsoConfiguredBy("91-traces")
                        .environment(
                            "RESTANTE_OTLP_ENDPOINT",
                            "http://127.0.0.1:" + collector.getAddress().getPort()))) {
      Side observed = observed("metrics", metrics);
      List<Side> sides =
          List.of(new Side("plain", plain, null), observed, observed("traces", traces));
      sides.forEach(this::prepare);
      form.alternate(
          sides.stream().<Runnable>map(side -> () -> measure(side)).toArray(Runnable[]::new));
      for (String figure : List.of("perSecond", "cpuMicros")) {
        figures.ratio("metricsVsPlain." + figure, "metrics." + figure, "plain." + figure);
        figures.ratio("tracesVsMetrics." + figure, "traces." + figure, "metrics." + figure);
      }
      measureAtRest(observed);
    } finally {
      collector.stop(0);
    }
  }

  /** Stops the timer, which would take time from the other sides. Each round runs it once. */
  private static Side observed(String name, Servers servers) {
    Side side = new Side(name, servers, servers.management().timer("read the gauges of resources"));
    side.gauges().accept("suspend");
    return side;
  }

  private void prepare(Side side) {
    side.servers().queues().make(QUEUE, QUEUES);
    new StoredMessages(side.servers().jdbc()).add(form.stored()[0] / QUEUES);
    Load.repeatFor(form.warmUp(), () -> round(side));
  }

  private void measure(Side side) {
    Servers.Cpu before = side.servers().cpu();
    Load load = round(side);
    Servers.Cpu cpu = side.servers().cpu().since(before);
    figures.add(side.name() + ".perSecond", load.perSecond());
    figures.add(
        side.name() + ".cpuMicros",
        cpu.server().plus(cpu.database()).toNanos() / 1e3 / load.messages());
  }

  /** A round is as long as the interval of the timer. */
  private Load round(Side side) {
    CompletableFuture<Void> observing =
        CompletableFuture.runAsync(
            () -> {
              if (side.gauges() != null) {
                side.gauges().accept("trigger");
                time(side.name() + ".scrapeUnderLoad", side.servers().management()::scrape);
              }
            },
            CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
    Load load =
        Load.closed(
            form.connections(),
            form.round(),
            i -> QueueClient.life(side.servers().queues().openAny(QUEUE, QUEUES, i)));
    observing.join();
    return load;
  }

  private void measureAtRest(Side side) {
    ManagementPort port = side.servers().management();
    for (int round = 0; round < form.rounds(); round++) {
      time("reading", () -> side.gauges().accept("trigger"));
      time("scrape", port::scrape);
    }
    String scrape = port.scrape();
    figures.add(
        "scrape.series", (double) scrape.lines().filter(line -> !line.startsWith("#")).count());
    figures.add("scrape.kibibytes", scrape.length() / 1024.0);
  }

  private void time(String name, Runnable work) {
    long start = System.nanoTime();
    work.run();
    figures.add(name + ".millis", (System.nanoTime() - start) / 1e6);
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

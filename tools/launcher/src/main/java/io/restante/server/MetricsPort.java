package io.restante.server;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A port that serves only the metrics, so that the port of WildFly's administration can stay on
 * loopback. It asks that port for each request.
 */
final class MetricsPort implements AutoCloseable {
  private static final Set<String> PATHS = Set.of("/prometheus", "/metrics");
  private static final int THREADS = 4;

  private final HttpServer server;
  private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
  private final URI management;

  MetricsPort(Listener own, Listener management) {
    // These limit the clients that hold a thread or wait for one.
    System.setProperty("sun.net.httpserver.maxReqTime", "5");
    System.setProperty("sun.net.httpserver.maxRspTime", "60");
    System.setProperty("jdk.httpserver.maxConnections", "64");
    this.management = URI.create("http://" + management.authority());
    try {
      server = HttpServer.create(new InetSocketAddress(own.address(), own.port()), 0);
    } catch (IOException e) {
      throw own.cannotListen(e);
    }
    server.createContext("/", this::answer);
    server.setExecutor(threads);
    server.start();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getRawPath();
      if (!PATHS.contains(path) || !exchange.getRequestMethod().equals("GET")) {
        exchange.sendResponseHeaders(404, -1);
        return;
      }
      HttpResponse<InputStream> metrics;
      try {
        metrics = Http.open(management.resolve(path));
      } catch (IOException notStarted) {
        exchange.sendResponseHeaders(503, -1);
        return;
      }
      try (InputStream body = metrics.body()) {
        exchange
            .getResponseHeaders()
            .set(
                "Content-Type",
                metrics
                    .headers()
                    .firstValue("Content-Type")
                    .orElse("text/plain; version=0.0.4; charset=utf-8"));
        exchange.sendResponseHeaders(metrics.statusCode(), 0);
        body.transferTo(exchange.getResponseBody());
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}

package io.restante.test.ctl;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/** Notes the method and the path of each write to a server, and the answer to each read. */
final class RecordingProxy implements AutoCloseable {
  private static final List<String> HEADERS =
      List.of("Authorization", "Content-Type", "Idempotency-Key", "If-Match", "If-None-Match");

  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<String> writes = new CopyOnWriteArrayList<>();
  private final List<String> answers = new CopyOnWriteArrayList<>();
  private final HttpServer server;
  private final URI target;
  private volatile boolean refusing;
  private final AtomicReference<Runnable> beforeWrite = new AtomicReference<>(() -> {});

  RecordingProxy(URI target) throws IOException {
    this.target = target;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::pass);
    server.start();
  }

  URI uri() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + target.getPath());
  }

  List<String> writes() {
    return writes;
  }

  List<String> answers() {
    return answers;
  }

  /** From now on, no write reaches the server. */
  void refuseWrites() {
    refusing = true;
  }

  /** Runs a step once, before the next write that is no dry run reaches the server. */
  void beforeNextWrite(Runnable step) {
    beforeWrite.set(step);
  }

  private void pass(HttpExchange exchange) throws IOException {
    try (exchange) {
      String method = exchange.getRequestMethod();
      byte[] body = exchange.getRequestBody().readAllBytes();
      if (!method.equals("GET")) {
        writes.add(method + " " + exchange.getRequestURI().getRawPath());
        if (!exchange.getRequestURI().toString().contains("dryRun")) {
          beforeWrite.getAndSet(() -> {}).run();
        }
        if (refusing) {
          String problem =
              "{\"code\":\"CONFLICT\",\"status\":409,\"retryable\":false,\"detail\":\"Not passed on.\"}";
          answer(
              exchange, 409, "application/problem+json", problem.getBytes(StandardCharsets.UTF_8));
          return;
        }
      }
      HttpRequest.Builder request =
          HttpRequest.newBuilder(
                  URI.create("http://" + target.getAuthority() + exchange.getRequestURI()))
              .timeout(Duration.ofMinutes(1))
              .method(method, HttpRequest.BodyPublishers.ofByteArray(body));
      HEADERS.stream()
          .filter(exchange.getRequestHeaders()::containsKey)
          .forEach(name -> request.header(name, exchange.getRequestHeaders().getFirst(name)));
      HttpResponse<byte[]> reply =
          client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray()).join();
      if (method.equals("GET")) {
        answers.add(new String(reply.body(), StandardCharsets.UTF_8));
      }
      String type = reply.headers().firstValue("Content-Type").orElse("application/json");
      answer(exchange, reply.statusCode(), type, reply.body());
    }
  }

  private static void answer(HttpExchange exchange, int status, String type, byte[] body)
      throws IOException {
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}

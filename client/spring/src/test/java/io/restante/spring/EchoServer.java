package io.restante.spring;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.restante.client.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** A stand-in for a node. It records requests, and delivers the message that it got, once. */
final class EchoServer implements AutoCloseable {
  private final Map<String, CompletableFuture<JsonObject>> items = new ConcurrentHashMap<>();
  private final AtomicReference<JsonObject> waiting = new AtomicReference<>();
  private final HttpServer http;

  EchoServer() throws IOException {
    http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    http.createContext("/", this::answer);
    http.start();
  }

  String url() {
    return "http://localhost:" + http.getAddress().getPort() + "/v1";
  }

  /** Returns the first item of the first request whose path has this last segment. */
  JsonObject awaitItem(String segment) throws Exception {
    return item(segment).get(1, TimeUnit.MINUTES);
  }

  @Override
  public void close() {
    http.stop(0);
  }

  private CompletableFuture<JsonObject> item(String segment) {
    return items.computeIfAbsent(segment, absent -> new CompletableFuture<>());
  }

  private void answer(HttpExchange exchange) throws IOException {
    String segment = exchange.getRequestURI().getPath().replaceFirst(".*/", "");
    JsonObject request =
        JsonObject.parse(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    JsonObject item = request.has("items") ? request.objects("items").get(0) : request;
    item(segment).complete(item);
    if (segment.equals("messages")) {
      waiting.set(item);
    }
    JsonObject result = JsonObject.of("position", 1).with("messageId", "m").with("state", "READY");
    JsonObject answer =
        segment.equals("receive")
            ? JsonObject.of("leaseSeconds", 30).with("deliveries", deliveries())
            : result.with("items", List.of(result));
    byte[] body = answer.toString().getBytes(UTF_8);
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private List<JsonObject> deliveries() {
    JsonObject message = waiting.getAndSet(null);
    return message == null
        ? List.of()
        : List.of(
            message
                .with("token", "t")
                .with("fence", 1)
                .with("attempt", 1)
                .with("generation", 1)
                .with("leaseUntil", Instant.now().plusSeconds(30)));
  }
}

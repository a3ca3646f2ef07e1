package io.restante.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.restante.client.json.JsonObject;
import io.restante.ctl.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Runs commands against a node that gives prepared answers, in their order. */
abstract class StubbedNodeCase {
  final Queue<JsonObject> answers = new ConcurrentLinkedQueue<>();
  final List<String> requests = new CopyOnWriteArrayList<>();
  final List<JsonObject> posts = new CopyOnWriteArrayList<>();
  final ByteArrayOutputStream out = new ByteArrayOutputStream();
  final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private HttpServer server;
  @TempDir Path directory;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  static JsonObject problem(int status, String code) {
    return JsonObject.of("status", status)
        .with("code", code)
        .with("retryable", false)
        .with("detail", "No.");
  }

  String restantectl(String command, int exitCode) {
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    Map<String, String> variables =
        Map.of("RESTANTE_URL", url, "RESTANTE_TOKEN", "rst_token", "RESTANTE_DOMAIN", "shop");
    Terminal terminal = new Terminal(InputStream.nullInputStream(), out, err, variables, directory);
    assertThat(Restantectl.run(terminal, command.split(" ", -1)))
        .as(err.toString(UTF_8))
        .isEqualTo(exitCode);
    assertThat(answers).as("answers without a request").isEmpty();
    return out.toString(UTF_8);
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      requests.add(exchange.getRequestURI().toString().replace("/restante/v1", ""));
      if (exchange.getRequestMethod().equals("POST")) {
        posts.add(JsonObject.parse(new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
      }
      JsonObject answer = answers.isEmpty() ? problem(404, "NOT_FOUND") : answers.remove();
      boolean isProblem = answer.has("status");
      byte[] body = answer.toString().getBytes(UTF_8);
      exchange
          .getResponseHeaders()
          .add("Content-Type", isProblem ? "application/problem+json" : "application/json");
      exchange.sendResponseHeaders(isProblem ? answer.integer("status") : 200, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}

package io.restante.ctl.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.restante.client.http.Request;
import io.restante.client.json.JsonObject;
import io.restante.ctl.terminal.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A stub accepts 20 calls, and 20 more whenever a call has waited for its retry. */
@Tag("thorough")
class RateLimitedCallsTest {
  private static final int BURST = 20;

  /** {@link Api} repeats a call once before the client waits and takes from its retry budget. */
  private static final int FIRST_RETRY = 3;

  private final Map<String, Integer> attempts = new HashMap<>();
  private int tokens = BURST;
  private final AtomicInteger retries = new AtomicInteger();

  @Test
  void concurrentCallsNeedOneRetryForEachBurst() throws IOException {
    List<Integer> items = IntStream.range(0, 5 * BURST).boxed().toList();
    List<Integer> handled = new ArrayList<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.start();
    try (Api api = apiOf(server)) {
      api.concurrently(
          items,
          item -> api.call(Request.post("/items/{}", item.toString()).body(JsonObject.EMPTY)),
          (item, answer) -> handled.add(item));
    } finally {
      server.stop(0);
    }

    assertThat(handled).isEqualTo(items);
    assertThat(retries).hasValue(4);
  }

  private static Api apiOf(HttpServer server) {
    String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/restante";
    OutputStream none = OutputStream.nullOutputStream();
    return new Api(
        new Endpoint(url, "rst_token", "the test"),
        null,
        Duration.ofSeconds(30),
        new Terminal(InputStream.nullInputStream(), none, none, Map.of(), Path.of(".")));
  }

  private synchronized void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      if (attempts.merge(exchange.getRequestURI().getPath(), 1, Integer::sum) >= FIRST_RETRY) {
        retries.incrementAndGet();
        tokens = BURST;
      }
      boolean isLimited = tokens-- <= 0;
      JsonObject problem =
          JsonObject.of("status", 429)
              .with("code", "RATE_LIMITED")
              .with("retryable", true)
              .with("detail", "Wait.");
      byte[] body = (isLimited ? problem : JsonObject.EMPTY).toString().getBytes(UTF_8);
      exchange
          .getResponseHeaders()
          .add("Content-Type", isLimited ? "application/problem+json" : "application/json");
      exchange.sendResponseHeaders(isLimited ? 429 : 200, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}

package io.restante.bench.fleet;

import io.restante.bench.HttpConnection;
import io.restante.bench.RestSystem;
import io.restante.bench.Servers;
import io.restante.bench.Texts;
import io.restante.bench.WebhookReceiver;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The webhook of the domain, with a delay, while this object is open. It answers at once. */
final class Gateway implements AutoCloseable {
  static final Duration DELAY = Duration.ofSeconds(5);

  private static final String PATH = "/restante/v1/domains/main/webhook";

  private final Servers servers;
  private final Map<String, Long> firstCalls = new ConcurrentHashMap<>();
  private final WebhookReceiver receiver =
      new WebhookReceiver(
          body ->
              firstCalls.putIfAbsent(
                  RestSystem.parse(body).path("mailbox").asText(), System.nanoTime()));

  Gateway(Servers servers) {
    this.servers = servers;
    request(
        201,
        "PUT",
        "{\"url\":\"%s\",\"delaySeconds\":%d}".formatted(receiver.url(), DELAY.toSeconds()));
  }

  long calls() {
    return receiver.calls();
  }

  /** Returns the {@link System#nanoTime} of the first call for each mailbox. */
  Map<String, Long> firstCalls() {
    return firstCalls;
  }

  /** Waits for the remaining events, so that they cost the next round nothing. */
  @Override
  public void close() {
    try (receiver) {
      Await.until(
          "all webhook events have ended", () -> !new DueWork(servers).hasEvents("WEBHOOK"));
      request(204, "DELETE", "");
    }
  }

  private void request(int status, String method, String json) {
    try (HttpConnection connection =
        new HttpConnection(servers.wildFly().rootUri(), servers.token())) {
      connection.expect(
          status, method, PATH, json.isEmpty() ? null : "application/json", Texts.ascii(json));
    }
  }
}

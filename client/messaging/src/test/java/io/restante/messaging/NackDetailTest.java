package io.restante.messaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.restante.client.RestanteClient;
import io.restante.client.json.JsonObject;
import io.restante.client.monitor.ClientListener;
import jakarta.enterprise.inject.Instance;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;

/** The settings that keep exceptions out of nacks. A stand-in for a node delivers one message. */
@Timeout(60)
class NackDetailTest {
  private static final String DELIVERY =
      """
      {"deliveries": [{"messageId": "m", "payload": 1, "token": "t", "fence": 1, "attempt": 1,
        "generation": 1, "leaseUntil": "%s"}]}\
      """;

  private final CompletableFuture<JsonObject> nack = new CompletableFuture<>();
  private final AtomicBoolean delivered = new AtomicBoolean();

  @Test
  void byDefaultANackHasTheTextOfItsReason() throws Exception {
    assertThat(nackWith(Map.of()).text("detail")).isEqualTo("java.io.IOException: Secret");
  }

  @Test
  void thePropertyOfTheClientLeavesItOut() throws Exception {
    assertThat(nackWith(Map.of("restante.nack-detail", false)).names())
        .contains("reason")
        .doesNotContain("detail");
  }

  @Test
  void theAttributeOfAChannelLeavesItOut() throws Exception {
    assertThat(nackWith(Map.of("nack-detail", false)).names())
        .contains("reason")
        .doesNotContain("detail");
  }

  private JsonObject nackWith(Map<String, Object> settings) throws Exception {
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext("/", this::answer);
    node.start();
    Map<String, Object> values = new HashMap<>(settings);
    values.putAll(Map.of("channel-name", "orders", "queue", "orders", "restante.token", "secret"));
    values.put(
        "restante.endpoint",
        new String[] {"http://localhost:" + node.getAddress().getPort() + "/v1"});
    Config config = config(values);
    try (RestanteClient client = new ClientProducer().client(config, noListeners())) {
      new IncomingChannel(new ChannelSettings(config), client, new Payloads(), Spans.NONE)
          .subscribe(new Nacking());
      return nack.get();
    } finally {
      node.stop(0);
    }
  }

  private void answer(HttpExchange exchange) throws IOException {
    String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    String answer = "{\"deliveries\": [], \"items\": [{\"result\": \"READY\"}]}";
    if (exchange.getRequestURI().getPath().endsWith("/nack")) {
      nack.complete(JsonObject.parse(request).objects("items").get(0));
    } else if (!delivered.getAndSet(true)) {
      answer = DELIVERY.formatted(Instant.now().plusSeconds(30));
    }
    exchange.getResponseHeaders().set("Content-Type", "application/json");
    exchange.sendResponseHeaders(200, 0);
    exchange.getResponseBody().write(answer.getBytes(UTF_8));
    exchange.close();
  }

  private static Config config(Map<String, Object> values) {
    return proxy(
        Config.class,
        (config, method, arguments) -> {
          Object value = values.get((String) arguments[0]);
          return method.getName().equals("getValue") ? value : Optional.ofNullable(value);
        });
  }

  @SuppressWarnings("unchecked")
  private static Instance<ClientListener> noListeners() {
    return proxy(Instance.class, (instance, method, arguments) -> null);
  }

  private static <T> T proxy(Class<T> type, InvocationHandler calls) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }

  private final class Nacking implements Subscriber<Message<?>> {
    @Override
    public void onSubscribe(Subscription subscription) {
      subscription.request(1);
    }

    @Override
    public void onNext(Message<?> message) {
      message.nack(new IOException("Secret"));
    }

    @Override
    public void onError(Throwable failure) {
      nack.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
      nack.cancel(false);
    }
  }
}

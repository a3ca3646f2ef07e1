package io.restante.delivery.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebhookClientTest {

  private static final WebhookSecret SECRET = new WebhookSecret("rws_abc");
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  private final ScheduledExecutorService timers = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService handlers = Executors.newCachedThreadPool();
  private final ConcurrentLinkedQueue<String> seen = new ConcurrentLinkedQueue<>();
  private final ConcurrentLinkedQueue<Runnable> alarms = new ConcurrentLinkedQueue<>();
  private WebhookClient client;
  private HttpServer receiver;

  @BeforeEach
  void start() throws IOException {
    client =
        new WebhookClient(
            (task, delay) -> {
              alarms.add(task);
              return timers.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
            },
            Clock.systemUTC());
    receiver = HttpServer.create(new InetSocketAddress(LOOPBACK, 0), 0);
    receiver.setExecutor(handlers);
    receiver.start();
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    receiver.stop(0);
    timers.shutdownNow();
    handlers.shutdownNow();
  }

  /** The name of the host cannot be resolved, so the call must use the checked address. */
  @Test
  void callGoesToTheCheckedAddressUnderTheNameOfTheHost() {
    answer(204, "");

    assertThat(post("http://nowhere.invalid:" + port() + "/in?key=1").isSuccess()).isTrue();

    assertThat(seen)
        .containsExactly(
            "POST /in?key=1 nowhere.invalid:"
                + port()
                + " {\"mailbox\":\"bob\"} application/json; charset=UTF-8 "
                + SECRET.event(7)
                + " 1796036400 "
                + SECRET.sign(1_796_036_400, "{\"mailbox\":\"bob\"}"));
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 201, 202, 204, 299})
  void everyStatusOf2xxIsASuccess(int status) {
    answer(status, "");

    assertThat(post(url()).isSuccess()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {300, 301, 302, 303, 307, 308, 304, 400, 401, 404, 410, 429, 500, 503})
  void anyOtherStatusIsAFailureOfAHostThatAnswers(int status) {
    receiver.createContext("/elsewhere", exchange -> seen.add("followed"));
    receiver.createContext(
        "/",
        exchange -> {
          exchange.getResponseHeaders().set("Location", url() + "elsewhere");
          exchange.sendResponseHeaders(status, -1);
          exchange.close();
        });

    WebhookOutcome outcome = post(url());

    assertThat(outcome.code()).isEqualTo("HTTP_" + status);
    assertThat(outcome.answered()).isTrue();
    assertThat(seen).isEmpty();
  }

  @Test
  void endlessAnswerIsCutOff() {
    receiver.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          byte[] chunk = new byte[64 << 10];
          try {
            while (true) {
              exchange.getResponseBody().write(chunk);
            }
          } catch (IOException cut) {
            seen.add("cut");
          }
        });

    assertThat(post(url()).isSuccess()).isTrue();
    await().untilAsserted(() -> assertThat(seen).contains("cut"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a: b\r\n", "a"})
  void endlessHeadIsCutOff(String repeated) throws IOException {
    byte[] chunk = repeated.repeat(1 << 10).getBytes(UTF_8);
    try (ServerSocket endless = new ServerSocket(0, 1, LOOPBACK)) {
      handlers.execute(
          () -> {
            try (Socket connection = endless.accept()) {
              connection.getOutputStream().write("HTTP/1.1 200 OK\r\n".getBytes(UTF_8));
              while (true) {
                connection.getOutputStream().write(chunk);
              }
            } catch (IOException cut) {
              seen.add("cut");
            }
          });

      WebhookOutcome outcome = post("http://127.0.0.1:" + endless.getLocalPort() + "/");

      assertThat(outcome.isSuccess()).isTrue();
      await().untilAsserted(() -> assertThat(seen).contains("cut"));
    }
  }

  @Test
  void callWithoutAnswerEndsAtTheTimeLimit() {
    CompletableFuture<Void> end = new CompletableFuture<>();
    receiver.createContext(
        "/",
        exchange -> {
          // The time is over only now. A short limit could end before the connection is open.
          alarms.remove().run();
          end.join();
        });

    WebhookOutcome outcome = post(url());
    end.complete(null);

    assertThat(outcome.code()).isEqualTo("TIMEOUT");
    assertThat(outcome.answered()).isFalse();
  }

  @Test
  void statusDecidesIfTheBodyIsSlow() {
    CompletableFuture<Void> end = new CompletableFuture<>();
    receiver.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 1_000);
          exchange.getResponseBody().write('a');
          exchange.getResponseBody().flush();
          end.join();
        });

    WebhookOutcome outcome = post(url());
    end.complete(null);

    assertThat(outcome.isSuccess()).isTrue();
  }

  @Test
  void callToAClosedPortFails() throws IOException {
    int port;
    try (ServerSocket free = new ServerSocket(0, 1, LOOPBACK)) {
      port = free.getLocalPort();
    }

    WebhookOutcome outcome = post("http://127.0.0.1:" + port + "/");

    assertThat(outcome.code()).isEqualTo("CONNECT_FAILED");
    assertThat(outcome.answered()).isFalse();
  }

  @Test
  void callToAReceiverWithoutTlsFails() throws IOException {
    try (ServerSocket plain = new ServerSocket(0, 1, LOOPBACK)) {
      handlers.execute(
          () -> {
            try (Socket connection = plain.accept()) {
              connection.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
              connection.getInputStream().readAllBytes();
            } catch (IOException e) {
              seen.add(e.toString());
            }
          });

      WebhookOutcome outcome = post("https://127.0.0.1:" + plain.getLocalPort() + "/");

      assertThat(outcome.code()).isEqualTo("TLS_FAILED");
    }
  }

  /** The pool must not use a connection to another address of the same host. */
  @Test
  @DisabledOnOs(value = OS.MAC, disabledReason = "Its only IPv4 loopback address is 127.0.0.1")
  void connectionIsUsedAgainForTheSameAddressOnly() throws IOException {
    answer(200, "ok");
    String url = "http://nowhere.invalid:" + port() + "/";
    assertThat(post(url).isSuccess()).isTrue();

    WebhookOutcome elsewhere =
        client.post(
            new WebhookTarget(WebhookUrl.parse(url), SECRET),
            List.of(InetAddress.getByName("127.0.0.9")),
            "{}",
            1,
            7);

    assertThat(elsewhere.code()).isEqualTo("CONNECT_FAILED");
    assertThat(seen).hasSize(1);
  }

  private WebhookOutcome post(String url) {
    WebhookTarget target = new WebhookTarget(WebhookUrl.parse(url), SECRET);
    return client.post(target, List.of(LOOPBACK), "{\"mailbox\":\"bob\"}", 1_796_036_400, 7);
  }

  private void answer(int status, String body) {
    receiver.createContext(
        "/",
        exchange -> {
          seen.add(describe(exchange));
          byte[] bytes = body.getBytes(UTF_8);
          exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
  }

  private static String describe(HttpExchange exchange) throws IOException {
    return String.join(
        " ",
        exchange.getRequestMethod(),
        exchange.getRequestURI().toString(),
        header(exchange, "Host"),
        new String(exchange.getRequestBody().readAllBytes(), UTF_8),
        header(exchange, "Content-Type"),
        header(exchange, "Restante-Event"),
        header(exchange, "Restante-Timestamp"),
        header(exchange, "Restante-Signature"));
  }

  private static String header(HttpExchange exchange, String name) {
    return exchange.getRequestHeaders().getFirst(name);
  }

  private String url() {
    return "http://127.0.0.1:" + port() + "/";
  }

  private int port() {
    return receiver.getAddress().getPort();
  }
}

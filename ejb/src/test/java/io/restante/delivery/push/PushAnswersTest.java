package io.restante.delivery.push;

import static io.restante.delivery.push.ManualClock.START;
import static io.restante.platform.config.Injection.inject;
import static io.restante.queue.MessageState.ACKED;
import static io.restante.queue.MessageState.DEAD_LETTERED;
import static io.restante.queue.MessageState.READY;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.restante.platform.backoff.Failing;
import io.restante.platform.config.MapConfig;
import io.restante.platform.metrics.MeterFactory;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the answers of an endpoint do. The real client calls a real endpoint on loopback. */
class PushAnswersTest {
  private static final String HOSTS = "restante.push.allowed-hosts";
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

  private final PushRig rig = new PushRig();
  private final MemoryQueue queue = rig.newQueue(1);
  private final Map<String, String> settings = new HashMap<>(Map.of(HOSTS, "127.0.0.1"));
  private final Client client = new Client();
  private final PushRig.Node node = rig.startNode(64, client);
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private volatile HttpHandler handler;
  private HttpServer endpoint;

  /** The real client, but a call reaches its time limit when the test says so. */
  private static final class Client extends PushClient {
    private volatile Runnable timeOut;
    private volatile Duration limit;

    @Override
    Future<?> setAlarm(Runnable abort, Duration after) {
      timeOut = abort;
      limit = after;
      return new CompletableFuture<>();
    }
  }

  private static final class NoThreads implements ManagedThreadFactory {
    @Override
    public Thread newThread(Runnable task) {
      throw new UnsupportedOperationException();
    }

    @Override
    public ForkJoinWorkerThread newThread(ForkJoinPool pool) {
      throw new UnsupportedOperationException();
    }
  }

  @BeforeEach
  void start() throws IOException {
    ManualClock clock = rig.machine.clock();
    MeterFactory meters = new MeterFactory(new SimpleMeterRegistry());
    inject(client, MapConfig.settings(settings), meters, clock, clock.ticker(), new NoThreads())
        .create();
    endpoint = HttpServer.create(ANY_PORT, 0);
    endpoint.createContext(
        "/",
        call -> {
          call.getRequestBody().readAllBytes();
          calls.add(call.getRequestURI().getPath());
          handler.handle(call);
          call.close();
        });
    endpoint.start();
  }

  @AfterEach
  void stop() {
    try {
      rig.requireCleanStop();
    } finally {
      client.close();
      endpoint.stop(0);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 202, 204, 299})
  void successAcknowledgesTheMessage(int status) {
    answering(status);

    pushOneMessage(queue, url());

    assertThat(queue.in(ACKED)).containsExactly("m0");
    assertThat(calls).hasSize(1);
  }

  @Test
  void callHasTheHeadersOfThePushAndNamesItsMessage() {
    List<String> seen = new CopyOnWriteArrayList<>();
    handler =
        call -> {
          Stream.of("Authorization", "Restante-Id", "Restante-Attempt")
              .forEach(name -> seen.add(call.getRequestHeaders().getFirst(name)));
          call.sendResponseHeaders(204, -1);
        };
    queue.send(1);
    rig.put(
        queue,
        new PushRequest(
            url(),
            PushBody.PAYLOAD,
            null,
            null,
            null,
            Map.of("Authorization", " Bearer a:b\n"),
            null));

    rig.tickAndRun();

    assertThat(seen).containsExactly("Bearer a:b", "m0", "1");
  }

  @Test
  void status422ParksAMessageThatHasAttemptsLeft() {
    MemoryQueue patient = rig.newQueue(5);
    answering(422);

    pushOneMessage(patient, url());

    requireParkedAfterOneCall(patient, "HTTP_422");
  }

  @ParameterizedTest
  @ValueSource(ints = {500, 404, 302})
  void otherStatusCountsAnAttempt(int status) {
    handler =
        call -> {
          call.getResponseHeaders().set("Location", url() + "/elsewhere");
          call.sendResponseHeaders(status, -1);
        };

    pushOneMessage(queue, url());

    requireParkedAfterOneCall(queue, "HTTP_" + status);
  }

  @Test
  void callWithoutAnAnswerInTimeCountsAnAttempt() {
    handler = call -> client.timeOut.run();
    queue.send(1);
    rig.put(queue, new PushRequest(url(), null, 600, null, null, null, null));

    rig.tickAndRun();

    requireParkedAfterOneCall(queue, "TIMEOUT");
    assertThat(client.limit).isBetween(Duration.ofSeconds(560), Duration.ofSeconds(600));
  }

  @Test
  void connectionThatBreaksAfterTheRequestCountsAnAttempt() {
    handler =
        call -> {
          throw new IOException("The endpoint breaks the connection.");
        };

    pushOneMessage(queue, url());

    requireParkedAfterOneCall(queue, "CONNECTION_FAILED");
  }

  @ParameterizedTest
  @CsvSource({"429, 120, 120", "503, 3600, 3600", "429, 99999, 3600", "429, , 1", "503, , 1"})
  void busyEndpointCountsNoAttemptAndBeginsABackOff(int status, String retryAfter, int seconds) {
    handler =
        call -> {
          if (retryAfter != null) {
            call.getResponseHeaders().set("Retry-After", retryAfter);
          }
          call.sendResponseHeaders(status, -1);
        };

    pushOneMessage(queue, url());

    requireBackOffThatNewSettingsEnd("HTTP_" + status, seconds);
  }

  @Test
  void refusedConnectionCountsNoAttemptAndBeginsABackOff() throws IOException {
    // The socket keeps the port from other programs, and does not listen.
    try (Socket notListening = new Socket()) {
      notListening.bind(ANY_PORT);

      pushOneMessage(queue, "http://127.0.0.1:" + notListening.getLocalPort() + "/");
    }

    requireBackOffThatNewSettingsEnd("CONNECT_FAILED", 1);
  }

  @Test
  void endpointWithoutTlsCountsNoAttemptAndBeginsABackOff() throws IOException {
    try (ServerSocket withoutTls = new ServerSocket(0, 1, ANY_PORT.getAddress())) {
      new Thread(new FutureTask<>(() -> answerWithoutTls(withoutTls))).start();

      pushOneMessage(queue, "https://127.0.0.1:" + withoutTls.getLocalPort() + "/");
    }

    requireBackOffThatNewSettingsEnd("TLS_FAILED", 1);
  }

  @Test
  void hostThatIsNoLongerAllowedIsNotCalled() {
    answering(204);
    rig.put(queue, url(), 8);
    settings.put(HOSTS, "127.0.0.2");
    rig.pass(2);

    queue.send(1);
    rig.run();
    assertThat(rig.failing(queue).code()).isEqualTo("HOST_NOT_ALLOWED");
    assertThat(calls).isEmpty();

    settings.put(HOSTS, "127.0.0.1");
    rig.tick(2);
    rig.run();
    assertThat(queue.in(ACKED)).containsExactly("m0");
  }

  @Test
  void callThatAStopEndsCountsNoAttemptAndBeginsNoBackOff() {
    handler =
        call -> {
          node.stop();
          client.close();
        };

    pushOneMessage(queue, url());

    assertThat(calls).hasSize(1);
    assertThat(queue.in(READY)).containsExactly("m0");
    assertThat(rig.failing(queue)).isNull();
  }

  private void requireParkedAfterOneCall(MemoryQueue source, String reason) {
    assertThat(source.in(DEAD_LETTERED)).containsExactly("m0");
    assertThat(source.message("m0").reason()).isEqualTo(reason);
    assertThat(calls).containsExactly("/run");
    assertThat(rig.failing(source)).isNull();
  }

  private void requireBackOffThatNewSettingsEnd(String code, int seconds) {
    assertThat(rig.failing(queue)).isEqualTo(new Failing(code, START, START.plusSeconds(seconds)));
    assertThat(queue.in(READY)).containsExactly("m0");
    assertThat(queue.message("m0").attempts()).isZero();

    answering(204);
    rig.put(queue, url(), 8);
    rig.tickAndRun();
    assertThat(queue.in(ACKED)).containsExactly("m0");
  }

  private void pushOneMessage(MemoryQueue source, String url) {
    source.send(1);
    rig.put(source, url, 8);
    rig.tickAndRun();
  }

  private void answering(int status) {
    handler = call -> call.sendResponseHeaders(status, -1);
  }

  private String url() {
    return "http://127.0.0.1:" + endpoint.getAddress().getPort() + "/run";
  }

  /** Reads until the client closes, because an early close could reset the connection. */
  private static byte[] answerWithoutTls(ServerSocket server) throws IOException {
    try (Socket connection = server.accept()) {
      connection.getOutputStream().write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(UTF_8));
      return connection.getInputStream().readAllBytes();
    }
  }
}

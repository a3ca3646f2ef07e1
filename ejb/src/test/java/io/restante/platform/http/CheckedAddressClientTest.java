package io.restante.platform.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.restante.platform.time.Deadline;
import java.io.IOException;
import java.net.Authenticator;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.ProxySelector;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.io.entity.StringEntity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Answers that no HTTP library would write. The server reads and writes its sockets itself. */
class CheckedAddressClientTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";

  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(4);
  private final CheckedAddressClient client = newClient();
  private final AtomicInteger connections = new AtomicInteger();
  private ServerSocket server;

  private interface Script {
    void run(Socket connection) throws IOException;
  }

  @BeforeEach
  void listen() throws IOException {
    server = new ServerSocket(0, 10, LOOPBACK);
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
    threads.shutdownNow();
  }

  static Stream<String> afterTheStatusLine() {
    return Stream.of(
        "Set-Cookie: " + "a".repeat(6_000) + "\r\n\r\n",
        "Set-Cookie: " + "a".repeat(100_000) + "\r\n\r\n",
        "a: b\r\n".repeat(1_000) + "\r\n",
        "no colon\r\n folded\r\n\r\n",
        "Content-Length: many\r\n\r\n",
        "Content-Length: 1\r\nContent-Length: 2\r\n\r\n",
        "Content-Length: 100\r\n\r\nshort",
        "Transfer-Encoding: chunked\r\n\r\nno chunk\r\n",
        "Transfer-Encoding: gzip\r\n\r\n",
        "Content-Le",
        "");
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("afterTheStatusLine")
  void statusLineDecides(String rest) {
    serve(connection -> answer(connection, "HTTP/1.1 200 OK\r\n" + rest));

    assertThat(post(1).status()).isEqualTo(200);
  }

  @Test
  void randomBytesAfterTheStatusLineChangeNothing() {
    Random random = new Random(1);
    for (int i = 0; i < 200; i++) {
      StringBuilder rest = new StringBuilder();
      List<String> parts =
          List.of(
              "\r\n",
              "\n",
              ":",
              " ",
              "Content-Length: ",
              "Transfer-Encoding: chunked",
              "Keep-Alive: timeout=",
              "7",
              "-",
              "\0",
              "ü");
      random.ints(12, 0, parts.size()).forEach(part -> rest.append(parts.get(part)));
      serve(connection -> answer(connection, "HTTP/1.1 202 OK\r\nConnection: close\r\n" + rest));

      assertThat(post(1).status()).as("%s", rest).isEqualTo(202);
    }
  }

  /** A proxy would resolve the name again, to an address that nobody has checked. */
  @Test
  void proxyOfTheJvmIsNotUsed() throws IOException {
    ProxySelector ofTheJvm = ProxySelector.getDefault();
    try (ServerSocket proxy = new ServerSocket(0, 1, LOOPBACK)) {
      ProxySelector.setDefault(ProxySelector.of((InetSocketAddress) proxy.getLocalSocketAddress()));
      serve(connection -> answer(connection, OK));

      try (CheckedAddressClient later = newClient()) {
        Deadline deadline = Deadline.in(Duration.ofSeconds(10));
        assertThat(later.post(List.of(host(LOOPBACK)), () -> request(1), deadline).status())
            .isEqualTo(200);
      }
    } finally {
      ProxySelector.setDefault(ofTheJvm);
    }
  }

  @Test
  void credentialsOfTheJvmAreNotSent() {
    Authenticator ofTheJvm = Authenticator.getDefault();
    Authenticator.setDefault(
        new Authenticator() {
          @Override
          protected PasswordAuthentication getPasswordAuthentication() {
            return new PasswordAuthentication("shop", "secret".toCharArray());
          }
        });
    try {
      serve(
          connection -> {
            answer(
                connection,
                "HTTP/1.1 401 No\r\nWWW-Authenticate: Basic realm=a\r\nContent-Length: 0\r\n\r\n");
            answer(connection, OK);
          });

      assertThat(post(1).status()).isEqualTo(401);
    } finally {
      Authenticator.setDefault(ofTheJvm);
    }
  }

  @Test
  void bodyThatDoesNotEndIsNotWaitedFor() {
    serve(
        connection -> {
          answer(connection, "HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\na");
          connection.getInputStream().read();
        });

    assertTimeoutPreemptively(
        LIMIT.dividedBy(2), () -> assertThat(post(1).status()).isEqualTo(200));
  }

  @Test
  void retryAfterBehindALongHeaderCounts() {
    serve(
        c ->
            answer(c, "HTTP/1.1 429 No\r\nA: " + "a".repeat(6_000) + "\r\nRetry-After: 7\r\n\r\n"));

    assertThat(post(1).retryAfter()).hasSeconds(7);
  }

  @RepeatedTest(10)
  void answerBeforeTheEndOfTheRequestCounts() {
    serve(
        connection -> {
          connection.getInputStream().read();
          write(connection, "HTTP/1.1 429 No\r\nContent-Length: 0\r\n\r\n");
        });

    assertThat(post(16 << 20).status()).isEqualTo(429);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "HTTP/1.1 408 Idle\r\nConnection: close\r\n\r\n"})
  void callIsRepeatedIfAKeptConnectionClosesAsItArrives(String lastWords) {
    serve(
        connection -> {
          answer(connection, OK);
          answer(connection, lastWords);
        });
    assertThat(post(1).status()).isEqualTo(200);
    serve(connection -> answer(connection, OK));

    assertThat(post(1).status()).isEqualTo(200);
    assertThat(connections).hasValue(2);
  }

  @Test
  void callIsRepeatedOnlyOnceAndNotOnANewConnection() {
    serve(
        connection -> {
          answer(connection, OK);
          answer(connection, "");
        });
    post(1);
    serve(connection -> answer(connection, ""));
    assertThat(post(1).failure()).isEqualTo(HttpFailure.CONNECTION_FAILED);
    serve(connection -> answer(connection, ""));

    assertThat(post(1).failure()).isEqualTo(HttpFailure.CONNECTION_FAILED);
    assertThat(connections).hasValue(3);
  }

  @Test
  void connectionIsKeptAfterAWholeAnswer() {
    serve(
        connection -> {
          for (String answer :
              List.of(
                  OK,
                  "HTTP/1.1 204 No\r\n\r\n",
                  "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n",
                  OK)) {
            answer(connection, answer);
          }
        });

    assertThat(Stream.generate(() -> post(1).status()).limit(4))
        .containsExactly(200, 204, 200, 200);
    assertThat(connections).hasValue(1);
  }

  @Test
  @DisabledOnOs(value = OS.MAC, disabledReason = "Its only IPv4 loopback address is 127.0.0.1")
  void laterAddressesAreTried() throws IOException {
    serve(connection -> answer(connection, OK));
    List<HttpHost> addresses = new ArrayList<>();
    for (String address : List.of("127.0.0.8", "127.0.0.9", "127.0.0.1")) {
      addresses.add(host(InetAddress.getByName(address)));
    }

    assertThat(client.post(addresses, () -> request(1), Deadline.in(LIMIT)).status())
        .isEqualTo(200);
  }

  private CheckedAddressClient newClient() {
    return new CheckedAddressClient(
        (task, delay) -> threads.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS),
        Clock.systemUTC(),
        LIMIT);
  }

  private CheckedAddressClient.Result post(int bytes) {
    return client.post(List.of(host(LOOPBACK)), () -> request(bytes), Deadline.in(LIMIT));
  }

  private HttpHost host(InetAddress address) {
    return new HttpHost("http", address, "nowhere.invalid", server.getLocalPort());
  }

  /** The body ends with a dollar sign. */
  private static HttpPost request(int bytes) {
    HttpPost request = new HttpPost("/");
    request.setEntity(new StringEntity("a".repeat(bytes - 1) + "$"));
    return request;
  }

  /** Serves the next connection, and closes it. */
  private void serve(Script script) {
    var unused =
        threads.submit(
            () -> {
              try (Socket connection = server.accept()) {
                connections.incrementAndGet();
                script.run(connection);
              }
              return null;
            });
  }

  private static void answer(Socket connection, String answer) throws IOException {
    int next;
    do {
      next = connection.getInputStream().read();
    } while (next >= 0 && next != '$');
    write(connection, answer);
  }

  private static void write(Socket connection, String text) throws IOException {
    connection.getOutputStream().write(text.getBytes(UTF_8));
  }
}

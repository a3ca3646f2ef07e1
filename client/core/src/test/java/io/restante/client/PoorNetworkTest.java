package io.restante.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.restante.client.error.UnknownOutcomeException;
import io.restante.client.json.JsonObject;
import io.restante.client.request.MailStreamEnd;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.Submission;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The client behind slow links and careless proxies, against a mock on loopback. */
@Timeout(30)
class PoorNetworkTest {
  private static final MailboxAddress MAILBOX = new MailboxAddress("main", "bob");
  private static final String BOB = "/restante/v1/domains/main/mailboxes/bob";
  private static final Duration SHORT = Duration.ofSeconds(1);

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final CountDownLatch ended = new CountDownLatch(1);
  private final BlockingQueue<String> seen = new LinkedBlockingQueue<>();
  private HttpServer server;
  private RestanteClient client;

  @BeforeEach
  void startMock() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.start();
    client =
        RestanteClient.builder()
            .endpoint("http://localhost:" + server.getAddress().getPort() + "/restante/v1")
            .token(() -> "t")
            .timeout(SHORT)
            .build();
  }

  @AfterEach
  void stopMock() {
    ended.countDown();
    client.close();
    server.stop(0);
    threads.shutdownNow();
  }

  @Test
  @Tag("thorough")
  void anAnswerMayTakeLongerThanTheTimeoutWhileItsBytesArrive() {
    on(
        BOB,
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          for (int i = 0; i < 30; i++) {
            exchange.getResponseBody().write(" ".repeat(200).getBytes(UTF_8));
            exchange.getResponseBody().flush();
            hold(50);
          }
          exchange.getResponseBody().write(page(envelope(1, null)).toString().getBytes(UTF_8));
          exchange.close();
        });

    assertThat(
            client.mailboxes().pull(new PullQuery(MAILBOX, 0, 1, null), Duration.ZERO).envelopes())
        .hasSize(1);
  }

  @Test
  @Tag("thorough")
  void aLargeRequestMayTakeLongerThanTheTimeout() {
    on(
        BOB,
        exchange -> {
          hold(SHORT.toMillis() + 200);
          answer(exchange, JsonObject.of("messageId", "m"));
        });

    assertThat(client.mailboxes().submit(Submission.of(MAILBOX, "m", new byte[8_000])).messageId())
        .isEqualTo("m");
  }

  @Test
  @Tag("thorough")
  void theJsonOfAProxyIsNoSuccess() {
    on("/", exchange -> answer(exchange, JsonObject.of("offline", true)));

    assertThatThrownBy(
            () -> client.queues().enqueue(OutgoingMessage.of(QueueAddress.of("q"), "m", "1")))
        .isInstanceOf(UnknownOutcomeException.class);
    assertThatThrownBy(() -> client.mailboxes().submit(Submission.of(MAILBOX, "m", new byte[1])))
        .isInstanceOf(UnknownOutcomeException.class);
  }

  @Test
  @Tag("thorough")
  void aStreamThatIsHeldBackGivesWayToLongPolls() {
    on(BOB + "/events", _ -> hold(Long.MAX_VALUE));
    on(BOB + "/envelopes", exchange -> answer(exchange, page(envelope(1, null))));

    MailStreamEnd end =
        client.mailboxes().stream(MAILBOX, true, mail -> !seen.add(mail.messageId()));

    assertThat(end).isEqualTo(MailStreamEnd.STOPPED);
    assertThat(seen).containsExactly("1");
  }

  @Test
  void aWorkerSkipsAnEnvelopeOnlyIfTheServerSaysThatItHasExpired() throws InterruptedException {
    JsonObject gone = envelope(1, Instant.EPOCH);
    JsonObject ofAWrongClock = envelope(2, Instant.EPOCH);
    serveOnce(page(gone, ofAWrongClock), page(ofAWrongClock));

    client.worker(MAILBOX).handler(mail -> seen.add("handled " + mail.messageId())).start();

    assertThat(List.of(seen.take(), seen.take())).containsExactly("handled 2", "acknowledged 2");
  }

  @Test
  void anAcknowledgementWaitsForNoOtherHandler() throws InterruptedException {
    serveOnce(page(envelope(1, null), envelope(2, null)), page());

    client.worker(MAILBOX).handler(mail -> hold(mail.sequence() == 1 ? 0 : Long.MAX_VALUE)).start();

    assertThat(seen.poll(20, SECONDS)).isEqualTo("acknowledged 1");
  }

  /** Answers the first long poll, holds the others, and records the acknowledgements. */
  private void serveOnce(JsonObject first, JsonObject ofSinglePulls) {
    AtomicBoolean polled = new AtomicBoolean();
    on(
        BOB + "/envelopes",
        exchange -> {
          if (exchange.getRequestURI().getQuery().contains("limit=1&")) {
            answer(exchange, ofSinglePulls);
          } else if (polled.getAndSet(true)) {
            hold(Long.MAX_VALUE);
          } else {
            answer(exchange, first);
          }
        });
    on(
        BOB + "/acknowledgements",
        exchange -> {
          JsonObject.parse(new String(exchange.getRequestBody().readAllBytes(), UTF_8))
              .objects("items")
              .forEach(item -> seen.add("acknowledged " + item.text("messageId")));
          answer(exchange, JsonObject.of("items", List.of()));
        });
  }

  private void on(String path, HttpHandler handler) {
    server.createContext(path, handler);
  }

  /** Plays a slow peer, but not beyond the end of the test. */
  private boolean hold(long millis) {
    try {
      return ended.await(millis, MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  private static void answer(HttpExchange exchange, JsonObject json) throws IOException {
    byte[] body = json.toString().getBytes(UTF_8);
    exchange.getRequestBody().readAllBytes();
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private static JsonObject page(JsonObject... envelopes) {
    return JsonObject.of("envelopes", List.of(envelopes));
  }

  private static JsonObject envelope(int sequence, Instant expiresAt) {
    return JsonObject.of("sender", "alice")
        .with("messageId", Integer.toString(sequence))
        .with("sequence", sequence)
        .with("kind", "MESSAGE")
        .with("acceptedAt", Instant.EPOCH)
        .with("expiresAt", expiresAt)
        .with("protocolVersion", 1)
        .with("body", "");
  }
}

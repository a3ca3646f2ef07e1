package io.restante.test.push;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.RestLeases;
import io.restante.test.fixture.RestResource;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.LiveSettings;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.StoppedClock;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.request.Refusals;
import io.restante.test.webhook.WebhookReceiver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What the answers of an endpoint do. The clock is stopped, so that each trial begins when the test
 * allows it.
 */
@Tag("slow")
class PushAnswersIT extends PushCase {
  private final Instant start = TestServer.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);

  PushAnswersIT() {
    super(RestClient.admin());
  }

  @BeforeEach
  void stopClock() {
    StoppedClock.at(start);
  }

  @AfterEach
  void releaseClock() {
    StoppedClock.release();
    TestServer.resetClock();
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void failureOfOneMessageParksOrNacksItAndThePushContinues(Kind kind) {
    endpoint.answering(
        call -> {
          switch (call.getRequestURI().getPath()) {
            case "/TIMEOUT" -> hold(call);
            case "/CONNECTION_FAILED" ->
                throw new IOException("The endpoint breaks the connection.");
            default ->
                call.sendResponseHeaders(
                    Integer.parseInt(call.getRequestURI().getPath().substring("/HTTP_".length())),
                    -1);
          }
        });
    Map<String, RestLeases<?, ?>> sources = new HashMap<>();
    for (String reason :
        List.of("HTTP_422", "HTTP_500", "HTTP_404", "HTTP_302", "TIMEOUT", "CONNECTION_FAILED")) {
      RestLeases<?, ?> source =
          source(kind, Map.of("maxAttempts", reason.equals("HTTP_422") ? 5 : 1));
      send(source, "m1", Map.of());
      push(
              source,
              Map.of(
                  "url",
                  endpoint.url("/" + reason),
                  "timeoutSeconds",
                  reason.equals("TIMEOUT") ? 2 : 30))
          .expect(201);
      sources.put(reason, source);
    }

    sources.forEach(
        (reason, source) -> {
          eventually(() -> assertThat(reasonsOfDeadLetters(source)).containsExactly(reason));
          assertThat(endpoint.callsTo("/" + reason)).hasSize(1);
          assertThat(state(source).has("failing")).as(reason).isFalse();
        });
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void failureOfTheEndpointCountsNoAttemptAndBeginsABackOff(Kind kind) throws IOException {
    endpoint.answering(
        call -> {
          String retryAfter = call.getRequestURI().getQuery();
          if (retryAfter != null) {
            call.getResponseHeaders().set("Retry-After", retryAfter);
          }
          call.sendResponseHeaders(retryAfter == null ? 503 : 429, -1);
        });
    try (ServerSocket withoutTls = answeringWithoutTls()) {
      Map<String, String> urls =
          Map.of(
              "HTTP_429",
              endpoint.url("/?120"),
              "HTTP_503",
              endpoint.url("/"),
              "CONNECT_FAILED",
              "http://127.0.0.1:9/",
              "TLS_FAILED",
              "https://127.0.0.1:" + withoutTls.getLocalPort() + "/");
      Map<String, RestLeases<?, ?>> sources = new HashMap<>();
      urls.forEach(
          (code, url) -> {
            sources.put(code, source(kind, ONE_ATTEMPT));
            send(sources.get(code), "m1", Map.of());
            push(sources.get(code), Map.of("url", url)).expect(201);
          });

      sources.forEach(
          (code, source) ->
              assertThat(nextAt(awaitFailing(source, code)))
                  .as(code)
                  .isEqualTo(start.plusSeconds(code.equals("HTTP_429") ? 120 : 1)));
      eventually(() -> assertThat(Metrics.of("restante_push_failing")).isEqualTo(4));
      assertThat(
              domain
                  .admin()
                  .get(inDomain("overview"))
                  .json()
                  .path("attention")
                  .findValuesAsText("code"))
          .containsAll(urls.keySet());

      endpoint.answering(204);
      sources.values().forEach(source -> push(source, Map.of()).expect(200));
      sources.values().forEach(PushCase::awaitFinished);
    }
  }

  @Test
  void hostThatIsNoLongerAllowedIsNotCalled() {
    RestQueue queue = RestQueue.in(domain, ONE_ATTEMPT);
    push(queue, Map.of()).expect(201);
    try (LiveSettings settings = TestServer.settings()) {
      settings.set("restante.push.allowed-hosts", "127.0.0.2").apply();
      queue.enqueue("m1").expect(201);

      awaitFailing(queue, "HOST_NOT_ALLOWED");
      assertThat(endpoint.calls()).isEmpty();
    }
    StoppedClock.at(start.plusSeconds(1));
    awaitFinished(queue);
  }

  @Test
  void tenNacksInARowBeginABackOffAndEachTrialCostsOneMessage() {
    endpoint.answering(500);
    RestQueue queue = RestQueue.in(domain, ONE_ATTEMPT);
    queue.enqueueAll(ids("m", 30));
    push(queue, Map.of("concurrency", 1)).expect(201);

    awaitNextTrialAt(queue, 1);
    assertThat(endpoint.calls()).hasSize(10);
    StoppedClock.at(start.plusSeconds(1));
    awaitNextTrialAt(queue, 3);
    assertThat(endpoint.calls()).hasSize(11);

    endpoint.answering(204);
    StoppedClock.at(start.plusSeconds(3));
    eventually(() -> assertThat(queue.counter("storedMessages")).isEqualTo(11));
    assertThat(state(queue).has("failing")).isFalse();
  }

  @Test
  void endpointThatIsAwayForTenMinutesParksNothing() {
    int port = URI.create(endpoint.url(RUN)).getPort();
    RestQueue queue = RestQueue.in(domain, ONE_ATTEMPT);
    push(queue, Map.of()).expect(201);
    endpoint.close();
    queue.enqueueAll(ids("m", 100));

    for (int second : List.of(1, 3, 7, 15, 31, 63, 127, 255, 511)) {
      awaitNextTrialAt(queue, second);
      eventually(() -> assertThat(queue.counter("inFlightMessages")).isZero());
      StoppedClock.at(start.plusSeconds(second));
    }
    awaitNextTrialAt(queue, 811);
    eventually(() -> assertThat(queue.counter("inFlightMessages")).isZero());

    try (WebhookReceiver back = WebhookReceiver.start(port)) {
      StoppedClock.at(start.plusSeconds(811));
      awaitFinished(queue);
      assertThat(back.calls())
          .map(call -> json(call).path("attempt").asInt())
          .hasSize(100)
          .containsOnly(1);
    }
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void backOffEndsWhenNoMessageIsLeft(Kind kind) {
    endpoint.answering(503);
    RestLeases<?, ?> source = source(kind, ONE_ATTEMPT);
    send(source, "m1", Map.of());
    push(source, Map.of()).expect(201);
    awaitFailing(source, "HTTP_503");

    source.result("ack", source.take(Map.of("waitSeconds", 20)));
    StoppedClock.at(start.plusSeconds(1));

    eventually(() -> assertThat(state(source).has("failing")).isFalse());
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void principalThatLosesAGrantGetsNothing(Kind kind) {
    RestLeases<?, ?> source = source(kind, ONE_ATTEMPT);
    RestResource<?> content = source instanceof RestGroup group ? group.topic() : source;
    content.put(Map.of("protected", Map.of("fields", List.of("/iban")))).expect(200);
    List<String> needed =
        List.of(kind == Kind.QUEUE ? "queue:consume" : "group:consume", "protected:read");
    List<String> manage = List.of("queue:manage", "group:manage", "topic:read");
    TestPrincipal runner = domain.principal(grants(manage, needed));
    Map<String, ?> settings = Map.of("url", endpoint.url(RUN));
    int sent = 0;

    for (String kept : needed) {
      runner.client().put(source.path() + "/push", settings).expect(sent == 0 ? 201 : 200);
      domain.replaceGrants(runner, grants(manage, List.of(kept)));
      Refusals.require(runner.client().put(source.path() + "/push", settings), 403, "FORBIDDEN");
      send(source, "m" + sent, Map.of());
      Instant next = nextAt(awaitFailing(source, "FORBIDDEN"));
      assertThat(endpoint.calls()).hasSize(sent++);

      domain.replaceGrants(runner, grants(manage, needed));
      StoppedClock.at(next);
      awaitFinished(source);
    }
  }

  private TestDomain.Grant[] grants(List<String> some, List<String> more) {
    return Stream.concat(some.stream(), more.stream())
        .map(capability -> domain.grant(capability, "*"))
        .toArray(TestDomain.Grant[]::new);
  }

  private void awaitNextTrialAt(RestQueue queue, int second) {
    eventually(
        () ->
            assertThat(state(queue).findValuesAsText("nextAt"))
                .map(Instant::parse)
                .containsExactly(start.plusSeconds(second)));
  }

  private static Instant nextAt(JsonNode failing) {
    return Instant.parse(failing.path("nextAt").asText());
  }

  private static ServerSocket answeringWithoutTls() throws IOException {
    ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    var unused =
        CompletableFuture.runAsync(
            () -> {
              try (Socket connection = server.accept()) {
                connection
                    .getOutputStream()
                    .write("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(UTF_8));
                connection.getInputStream().readAllBytes();
              } catch (IOException e) {
                throw new UncheckedIOException(e);
              }
            },
            task -> new Thread(task).start());
    return server;
  }
}

package io.restante.test.transfer.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.StoppedClock;
import io.restante.test.harness.TestServer;
import io.restante.test.proxy.Fault;
import io.restante.test.proxy.FaultProxy;
import io.restante.test.proxy.ProxiedRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer that is away, refuses requests, or gives answers that Restante never gives. */
class PeerAnswersIT extends PeerCase {
  private static final Duration LONGEST_BACK_OFF = Duration.ofMinutes(5);
  private static final String STORED = "{\"messageId\":\"%s\",\"status\":201,\"duplicate\":false}";

  @BeforeEach
  void startProxy() throws IOException {
    connect(FaultProxy.to(TestServer.baseUri()));
  }

  @Test
  @Tag("slow")
  void outageOfTenMinutesParksNothing() {
    // The messages would be parked if a failure counted as an attempt.
    transfer.source().put(Map.of("maxAttempts", 1)).expect(200);
    proxy.always(Fault.CUT_BEFORE_REQUEST);
    assertThat(codeOfFirstBatch()).isEqualTo("CONNECTION_FAILED");
    Instant since = time("since");

    // The clock moves only during a long back-off, so that it never expires the lease of a probe.
    for (int status : List.of(502, 503, 504)) {
      proxy.always(Fault.answer(status, "").withHeader("Retry-After", "300"));
      if (status != 502) {
        TestServer.advanceClock(LONGEST_BACK_OFF);
      }
      await()
          .atMost(Transfer.LIMIT)
          .until(() -> transfer.failing().path("code").asText().equals("HTTP_" + status));
      await().until(() -> transfer.source().counter("inFlightMessages") == 0);
      transfer.send(2);
    }
    assertThat(time("since")).isEqualTo(since).isBefore(TestServer.now().minusSeconds(600));

    proxy.always(Fault.NONE);
    TestServer.advanceClock(LONGEST_BACK_OFF);
    requireRecovery();
  }

  @Test
  @Tag("slow")
  void peerGetsNoRequestAfterThePrincipalHasLostTheGrantToOperate() {
    TestDomain.Grant consume = sourceDomain.grant("queue:consume", "queues/*");
    TestDomain.Grant operate = sourceDomain.grant("transfer:operate", "queues/*");
    TestPrincipal operator = sourceDomain.principal(consume, operate);
    transfer.forwardTo(peer, operator.client());
    sourceDomain.replaceGrants(operator, consume);

    transfer.send(2);

    assertThat(transfer.awaitFailing().path("code").asText()).isEqualTo("FORBIDDEN");
    assertThat(proxy.requests()).isZero();
    assertThat(transfer.source().counter("storedMessages")).isEqualTo(2);
    sourceDomain.replaceGrants(operator, consume, operate);
    requireRecovery();
  }

  @ParameterizedTest
  @CsvSource({"200, 200", "86400, 3600"})
  @Tag("slow")
  void retryAfterSetsTheBackOffUpToAnHour(String header, int seconds) {
    proxy.always(
        Fault.answer(429, "{\"code\":\"RESOURCE_EXHAUSTED\"}").withHeader("Retry-After", header));
    Instant before = TestServer.now();

    assertThat(codeOfFirstBatch()).isEqualTo("RESOURCE_EXHAUSTED");

    assertThat(time("nextAt").minusSeconds(seconds)).isBetween(before, TestServer.now());
    assertThat(proxy.requests()).isOne();
  }

  @Test
  @Tag("slow")
  void changedSettingsEndTheBackOff() {
    peer.set("token", peer.token() + "wrong").apply();
    proxy.always(Fault.NONE.withHeader("Retry-After", "300"));
    assertThat(codeOfFirstBatch()).isEqualTo("UNAUTHENTICATED");
    assertThat(time("nextAt")).isAfter(TestServer.now().plus(Transfer.LIMIT));

    peer.set("token", peer.token()).apply();

    requireRecovery();
  }

  @ParameterizedTest
  @ValueSource(ints = {302, 307})
  void redirectIsNotFollowed(int status) throws IOException {
    try (FaultProxy other = FaultProxy.to(TestServer.baseUri())) {
      proxy.always(Fault.answer(status, "").withHeader("Location", other.uri().toString()));

      assertThat(codeOfFirstBatch()).isEqualTo("HTTP_" + status);
      assertThat(other.requests()).isZero();
    }
  }

  @Test
  void peerGetsTheContentType() {
    transfer
        .source()
        .enqueue("m", Map.of("contentType", "text/xml", "payload", "<ü/>"))
        .expect(201);
    String content = transfer.source().payload("m").expect(200).text();

    transfer.forwardTo(peer);

    transfer.awaitAcknowledged();
    assertThat(transfer.target().payload("m").text()).isEqualTo(content).contains("text/xml");
  }

  @Test
  void messageThatExpiresOnItsWayIsNotParked() {
    Instant expiresAt = TestServer.now().plusSeconds(20);
    transfer.source().enqueue("late", Map.of("expiresAt", expiresAt.toString())).expect(201);
    proxy.always(
        request -> {
          StoppedClock.at(expiresAt.plusSeconds(1));
          Fault.NONE.apply(request);
        });
    try {
      transfer.forwardTo(peer);

      assertThat(transfer.awaitFailing().path("code").asText()).isEqualTo("VALIDATION_FAILED");
      assertThat(transfer.source().state("late")).isIn("READY", "EXPIRED");
    } finally {
      StoppedClock.release();
    }
  }

  @Test
  @Tag("slow")
  void silentPeerTimesOut() {
    // The time limit of a request is half of the lease.
    transfer.source().put(Map.of("maxLeaseSeconds", 2)).expect(200);
    proxy.always(Fault.delay(Transfer.LIMIT));

    assertThat(codeOfFirstBatch()).isEqualTo("TIMEOUT");
  }

  static Stream<Named<Fault>> hostileAnswers() {
    return Stream.of(
        Named.of("empty", Fault.answer(200, "")),
        Named.of("not JSON", Fault.answer(200, "<html>Welcome</html>")),
        Named.of("deeply nested", Fault.answer(200, "{\"items\":" + "[".repeat(50_000))),
        Named.of("no items", Fault.answer(200, "{}")),
        Named.of("empty items", Fault.answer(200, "{\"items\":[{},{}]}")),
        Named.of("items of other types", Fault.answer(200, "{\"items\":[null,1]}")),
        Named.of("too few items", stored("m0")),
        Named.of("too many items", stored("m0", "m1", "m2")),
        Named.of("items of other messages", stored("x0", "x1")),
        Named.of("endless body", PeerAnswersIT::answerEndlessly),
        Named.of("huge header", stored("m0", "m1").withHeader("Padding", "x".repeat(1 << 20))),
        Named.of("huge code", Fault.answer(500, "{\"code\":\"" + "X".repeat(1_000) + "\"}")),
        Named.of(
            "huge Retry-After", Fault.answer(503, "").withHeader("Retry-After", "9".repeat(30))),
        Named.of("token as the code", PeerAnswersIT::answerWithToken));
  }

  @ParameterizedTest
  @MethodSource("hostileAnswers")
  @Tag("slow")
  void hostileAnswerNeitherAcknowledgesNorParks(Fault answer) {
    proxy.always(answer);

    assertThat(codeOfFirstBatch()).matches("[A-Z0-9_]{1,64}").isNotEqualTo("INTERNAL");
  }

  private static Fault stored(String... ids) {
    return Fault.answer(
        200, "{\"items\":" + Stream.of(ids).map(id -> STORED.formatted(id)).toList() + "}");
  }

  private static void answerEndlessly(ProxiedRequest request) throws IOException {
    byte[] spaces = " ".repeat(1 << 16).getBytes(UTF_8);
    request.exchange().sendResponseHeaders(200, 0);
    while (!Thread.currentThread().isInterrupted()) {
      request.exchange().getResponseBody().write(spaces);
    }
  }

  private static void answerWithToken(ProxiedRequest request)
      throws IOException, InterruptedException {
    String token =
        request.exchange().getRequestHeaders().getFirst("Authorization").replace("Bearer ", "");
    Fault.answer(401, "{\"code\":\"%1$s\",\"detail\":\"%1$s\"}".formatted(token)).apply(request);
  }

  private Instant time(String field) {
    return Instant.parse(transfer.failing().path(field).asText());
  }
}

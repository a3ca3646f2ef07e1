package io.restante.test.push;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.RestLeases;
import io.restante.test.fixture.RestResource;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.StoppedClock;
import io.restante.test.harness.TestServer;
import io.restante.test.request.Refusals;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * What the answers of an endpoint do to a real queue and group, with one answer of each kind.
 * {@code PushAnswersTest} and {@code PushWorkerBackOffTest} have the others. The clock is stopped,
 * so that each probe begins when the test allows it.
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
        call ->
            call.sendResponseHeaders(
                Integer.parseInt(call.getRequestURI().getPath().substring("/HTTP_".length())), -1));
    Map<String, RestLeases<?, ?>> sources =
        Map.of(
            "HTTP_422", source(kind, Map.of("maxAttempts", 5)),
            "HTTP_500", source(kind, ONE_ATTEMPT));
    sources.forEach(
        (reason, source) -> {
          send(source, "m1", Map.of());
          push(source, Map.of("url", endpoint.url("/" + reason))).expect(201);
        });

    sources.forEach(
        (reason, source) -> {
          eventually(() -> assertThat(reasonsOfDeadLetters(source)).containsExactly(reason));
          assertThat(endpoint.callsTo("/" + reason)).hasSize(1);
          assertThat(state(source).has("failing")).as(reason).isFalse();
        });
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void failureOfTheEndpointCountsNoAttemptAndBeginsABackOff(Kind kind) {
    endpoint.answering(
        call -> {
          call.getResponseHeaders().set("Retry-After", "120");
          call.sendResponseHeaders(429, -1);
        });
    RestLeases<?, ?> source = source(kind, ONE_ATTEMPT);
    send(source, "m1", Map.of());
    push(source, Map.of()).expect(201);

    assertThat(nextAt(awaitFailing(source, "HTTP_429"))).isEqualTo(start.plusSeconds(120));
    eventually(() -> assertThat(Metrics.of("restante_push_failing")).isEqualTo(1));
    JsonNode overview = domain.admin().get(inDomain("overview")).json();
    assertThat(overview.path("attention").findValuesAsText("code")).contains("HTTP_429");
    assertThat(overview.path("attention").findValuesAsText("sender")).containsOnly("push");

    endpoint.answering(204);
    push(source, Map.of()).expect(200);
    awaitFinished(source);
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

  private static Instant nextAt(JsonNode failing) {
    return Instant.parse(failing.path("nextAt").asText());
  }
}

package io.restante.test.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.standardwebhooks.Webhook;
import io.restante.test.fixture.RestLeases;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import io.restante.test.webhook.WebhookReceiver;
import io.restante.test.webhook.WebhookReceiver.Call;
import java.net.http.HttpHeaders;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What an endpoint gets, and when. */
@Tag("slow")
class PushCallsIT extends PushCase {
  private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";

  PushCallsIT() {
    super(RestClient.admin());
  }

  /** Together the messages exceed the node's memory for large ones, so each must free its share. */
  @ParameterizedTest
  @EnumSource(Kind.class)
  void largeMessagesArriveWhole(Kind kind) {
    RestLeases<?, ?> source = source(kind, ONE_ATTEMPT);
    (source instanceof RestGroup group ? group.topic() : source)
        .put(Map.of("payloadLimitBytes", 6 << 20))
        .expect(200);
    String payload = "x".repeat(5_000_000);
    push(source, Map.of()).expect(201);

    Stream.of("m1", "m2", "m3", "m4", "m5")
        .forEach(id -> send(source, id, Map.of("payload", payload)));

    awaitFinished(source);
    assertThat(
            endpoint.callsTo(RUN).stream()
                .map(call -> json(call).path("payload").asText().length()))
        .hasSize(5)
        .containsOnly(payload.length());
  }

  @AfterEach
  void resetClock() {
    TestServer.resetClock();
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void callHasTheDeliveryOfAReceiveAndASignatureThatTheLibraryVerifies(Kind kind) throws Exception {
    RestLeases<?, ?> source = source(kind, ONE_ATTEMPT);
    send(
        source,
        "m1",
        Map.of("payload", "Größe", "headers", Map.of("traceparent", TRACE, "tracestate", "a=b")));
    ObjectNode received =
        (ObjectNode) source.receive(Map.of()).expect(200).json().at("/deliveries/0");
    source.settle("release", List.of(received.path("token").asText()), Map.of()).expect(200);
    double acked = Metrics.of("restante_push_calls_total\\{[^}]*outcome=\"ACKED\"[^}]*}");

    String secret = push(source, Map.of()).expect(201).text("secret");

    Call call = endpoint.awaitCalls(RUN, 1).get(0);
    verify(secret, call);
    ObjectNode pushed = (ObjectNode) json(call);
    List<String> ofLease = List.of("token", "fence", "leaseUntil");
    assertThat(pushed.fieldNames()).toIterable().containsAll(ofLease);
    assertThat(pushed.remove(ofLease)).isEqualTo(received.remove(ofLease));
    assertThat(call.header("Content-Type")).isEqualTo("application/json");
    assertThat(call.header("traceparent")).isEqualTo(TRACE);
    assertThat(call.header("tracestate")).isEqualTo("a=b");
    awaitFinished(source);
    assertThat(state(source).has("lastAcceptedAt")).isTrue();
    assertThat(Metrics.of("restante_push_calls_total\\{[^}]*outcome=\"ACKED\"[^}]*}"))
        .isEqualTo(acked + 1);

    send(source, "m2", Map.of("headers", Map.of("traceparent", "none", "tracestate", "a=b")));
    Call second = endpoint.awaitCalls(RUN, 2).get(1);
    assertThat(second.header("webhook-id"))
        .startsWith("msg_")
        .isNotEqualTo(call.header("webhook-id"));
    assertThat(second.header("traceparent")).isNull();
    assertThat(second.header("tracestate")).isNull();
  }

  @Test
  void payloadIsSentAloneWithItsContentType() {
    RestQueue queue = RestQueue.in(domain, ONE_ATTEMPT);
    send(queue, "json", Map.of("payload", List.of(1.5)));
    send(queue, "text", Map.of("contentType", "text/xml; charset=ISO-8859-1", "payload", "<ö/>"));
    send(queue, "bytes", Map.of("contentType", "image/png", "payload", "AP8="));
    send(queue, "empty", Map.of("contentType", "text/plain", "payload", ""));

    push(queue, Map.of("body", "PAYLOAD", "concurrency", 1)).expect(201);

    assertThat(endpoint.awaitCalls(RUN, 4))
        .extracting(call -> call.header("Content-Type"), Call::hex)
        .containsExactly(
            tuple("application/json", "5b312e355d"),
            tuple("text/xml; charset=UTF-8", "3cc3b62f3e"),
            tuple("image/png", "00ff"),
            tuple("text/plain; charset=UTF-8", ""));
  }

  @Test
  void dataOfACloudEventAreSentWithTheirOwnMediaType() {
    RestGroup group = (RestGroup) source(Kind.GROUP, ONE_ATTEMPT);
    List<String> data =
        List.of(
            "'datacontenttype':'image/png','data_base64':'AP8='",
            "'data_base64':'AP8='",
            "'datacontenttype':'text/plain; charset=ISO-8859-1','data_base64':'9g=='",
            "'datacontenttype':'text/plain','data':'ö'",
            "'datacontenttype':'application/xml','data':'<ö/>'",
            "'datacontenttype':'application/ld+json','data':'a'",
            "'datacontenttype':'image/png'",
            "'data':[1.5]");
    for (String fields : data) {
      String event =
          "{'specversion':'1.0','source':'/s','type':'t','id':'%d',%s}"
              .formatted(data.indexOf(fields), fields);
      group
          .caller()
          .with("Content-Type", "application/cloudevents+json")
          .post(group.topic().path() + "/events", event.replace('\'', '"'))
          .expect(201);
    }
    // Any producer can set these headers, so they may contradict the payload.
    Map<String, String> png = Map.of("datacontenttype", "image/png", "data_base64", "true");
    send(group, "number", Map.of("headers", png, "payload", 1));
    send(group, "no-base64", Map.of("headers", png, "payload", "?"));

    push(group, Map.of("body", "PAYLOAD", "concurrency", 1)).expect(201);

    assertThat(endpoint.awaitCalls(RUN, 10))
        .extracting(call -> call.header("Content-Type"), Call::hex)
        .containsExactly(
            tuple("image/png", "00ff"),
            tuple("application/octet-stream", "00ff"),
            tuple("text/plain; charset=ISO-8859-1", "f6"),
            tuple("text/plain; charset=UTF-8", "c3b6"),
            tuple("application/xml", "3cc3b62f3e"),
            tuple("application/ld+json", "226122"),
            tuple("image/png", ""),
            tuple("application/json", "5b312e355d"),
            tuple("application/json", "31"),
            tuple("application/json", "223f22"));
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void messageWhoseIdWasUsedBeforeHasAnotherWebhookId(Kind kind) {
    RestLeases<?, ?> source = source(kind, ONE_ATTEMPT);
    for (int calls = 1; calls <= 2; calls++) {
      send(
          source,
          "m1",
          kind == Kind.QUEUE ? Map.of("headers", Map.of("type", "t")) : Map.of("type", "t"));
      push(source, Map.of("body", "PAYLOAD")).expect(201);
      endpoint.awaitCalls(RUN, calls);
      awaitFinished(source);
      if (source instanceof RestGroup group) {
        group.topic().delete(true).expect(204);
        group.topic().put(Map.of()).expect(201);
      } else {
        source.delete(true).expect(204);
      }
      source.put(ONE_ATTEMPT).expect(201);
    }

    assertThat(endpoint.calls()).map(call -> call.header("webhook-id")).doesNotHaveDuplicates();
    assertThat(endpoint.calls())
        .extracting(
            call -> call.header("Restante-Id"),
            call -> call.header("Restante-Type"),
            call -> call.header("Restante-Attempt"))
        .containsOnly(tuple("m1", "t", "1"));
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void callOutlastsTheLongestLeaseOfItsSource(Kind kind) {
    endpoint.answering(this::hold);
    RestLeases<?, ?> source = source(kind, Map.of("maxAttempts", 1, "maxLeaseSeconds", 3));
    send(source, "m1", Map.of());
    push(source, Map.of("timeoutSeconds", 600)).expect(201);
    Instant firstEnd =
        Instant.parse(json(endpoint.awaitCalls(RUN, 1).get(0)).path("leaseUntil").asText());

    eventually(() -> assertThat(TestServer.now()).isAfter(firstEnd.plusSeconds(1)));
    answer.complete(204);

    awaitFinished(source);
    assertThat(endpoint.calls()).hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void proxyThatAnswers502CostsNoAttemptAndAFailingMessageHoldsUpNoOther(Kind kind) {
    RestLeases<?, ?> source = source(kind, ONE_ATTEMPT);
    endpoint.answering(
        call ->
            call.sendResponseHeaders(
                call.getRequestHeaders().getFirst("Restante-Id").equals("good") ? 204 : 502, -1));
    ids("m", 3).forEach(id -> send(source, id, Map.of()));
    push(source, Map.of()).expect(201);
    awaitFailing(source, "HTTP_502");
    endpoint.awaitCalls(RUN, 7);
    assertThat(reasonsOfDeadLetters(source)).isEmpty();

    send(source, "good", Map.of());

    eventually(() -> assertThat(state(source).has("lastAcceptedAt")).isTrue());
    eventually(() -> assertThat(reasonsOfDeadLetters(source)).contains("HTTP_502"));
  }

  @Test
  void formerSecretAlsoSignsForADay() throws Exception {
    RestQueue queue = RestQueue.in(domain, ONE_ATTEMPT);
    String former = push(queue, Map.of()).expect(201).text("secret");
    assertThat(push(queue, Map.of()).expect(200).json().has("secret")).isFalse();
    String secret = push(queue, Map.of("newSecret", true)).expect(200).text("secret");
    queue.enqueue("m1").expect(201);

    Call call = endpoint.awaitCalls(RUN, 1).get(0);
    verify(former, call);
    verify(secret, call);
    awaitFinished(queue);

    TestServer.advanceClock(Duration.ofDays(1));
    queue.enqueue("m2").expect(201);
    Call later = endpoint.awaitCalls(RUN, 2).get(1);
    assertThat(later.header("webhook-signature"))
        .isEqualTo(
            new Webhook(secret)
                .sign(
                    later.header("webhook-id"),
                    Long.parseLong(later.header("webhook-timestamp")),
                    later.body()));
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void orderOfEachKeyIsKeptThroughANackAndABackOff(Kind kind) {
    RestLeases<?, ?> source =
        source(kind, Map.of("ordering", "STRICT_PER_KEY", "retryBaseMillis", 1));
    Map<String, Integer> refusals = new ConcurrentHashMap<>(Map.of("a3", 500, "b5", 429));
    List<String> accepted = new CopyOnWriteArrayList<>();
    endpoint.answering(
        call -> {
          String id = idOf(json(call.getRequestBody().readAllBytes()));
          Integer refusal = refusals.remove(id);
          if (refusal == null) {
            accepted.add(id);
          }
          call.sendResponseHeaders(refusal == null ? 204 : refusal, -1);
        });
    for (int i = 0; i < 10; i++) {
      for (String key : List.of("a", "b", "c")) {
        send(source, key + i, Map.of(kind == Kind.QUEUE ? "orderingKey" : "key", key));
      }
    }

    push(source, Map.of()).expect(201);

    awaitFinished(source);
    for (String key : List.of("a", "b", "c")) {
      assertThat(accepted).filteredOn(id -> id.startsWith(key)).isEqualTo(ids(key, 10));
    }
    assertThat(endpoint.calls())
        .filteredOn(call -> idOf(json(call)).equals("a3"))
        .extracting(call -> call.header("webhook-id"))
        .hasSize(2)
        .satisfies(both -> assertThat(Set.copyOf(both)).hasSize(1));
  }

  @Test
  void silentHostGetsHalfOfTheThreadsAndDelaysNeitherAnotherHostNorRest() {
    endpoint.answering(this::hold);
    List<RestQueue> silent =
        Stream.generate(() -> RestQueue.in(domain, ONE_ATTEMPT)).limit(3).toList();
    for (RestQueue queue : silent) {
      queue.enqueueAll(ids("m", 40));
      push(queue, Map.of("concurrency", 20, "timeoutSeconds", 150)).expect(201);
    }
    endpoint.awaitCalls(RUN, 32);

    try (WebhookReceiver other = WebhookReceiver.start()) {
      RestQueue queue = RestQueue.in(domain, ONE_ATTEMPT);
      queue.enqueueAll(ids("m", 100));
      push(queue, Map.of("url", other.url(RUN))).expect(201);
      awaitFinished(queue);
    }

    assertThat(endpoint.calls()).hasSize(32);
    assertThat(silent.stream().map(queue -> queue.counter("inFlightMessages")))
        .as("no message is leased without a call")
        .containsExactlyInAnyOrder(20L, 12L, 0L);
    answer.complete(204);
    silent.forEach(PushCase::awaitFinished);
    assertThat(endpoint.calls()).hasSize(120);
  }

  @Test
  void pushThatLeavesASilentHostDoesNotWaitForIt() {
    endpoint.answering(this::hold);
    RestQueue stays = RestQueue.in(domain, ONE_ATTEMPT);
    RestQueue leaves = RestQueue.in(domain, ONE_ATTEMPT);
    push(leaves, Map.of()).expect(201);
    stays.enqueueAll(ids("m", 32));
    push(stays, Map.of("concurrency", 32, "timeoutSeconds", 150)).expect(201);
    endpoint.awaitCalls(RUN, 32);
    leaves.enqueue("m").expect(201);

    try (WebhookReceiver other = WebhookReceiver.start()) {
      push(leaves, Map.of("url", other.url(RUN))).expect(200);
      awaitFinished(leaves);
    }

    assertThat(endpoint.calls()).hasSize(32);
  }

  @Test
  void limitOfAKeyHoldsForItsCalls() {
    endpoint.answering(this::hold);
    RestQueue queue = RestQueue.in(domain, Map.of("maxInFlightPerKey", 2));
    ids("a", 5).forEach(id -> send(queue, id, Map.of("fairnessKey", "a")));
    push(queue, Map.of()).expect(201);
    endpoint.awaitCalls(RUN, 2);

    send(queue, "b", Map.of("fairnessKey", "b"));

    assertThat(endpoint.awaitCalls(RUN, 3))
        .map(call -> idOf(json(call)))
        .containsExactlyInAnyOrder("a0", "a1", "b");
    answer.complete(204);
    awaitFinished(queue);
  }

  @Test
  void endpointMayAcknowledgeInAnAtomicCommand() {
    RestQueue queue = RestQueue.in(domain, ONE_ATTEMPT);
    RestQueue next = RestQueue.in(domain, Map.of());
    endpoint.answering(
        call -> {
          JsonNode delivery = json(call.getRequestBody().readAllBytes());
          Map<String, ?> command =
              Map.of(
                  "acks", List.of(Map.of("queue", queue.name(), "token", delivery.path("token"))),
                  "messages",
                      List.of(RestQueue.message(idOf(delivery), Map.of("queue", next.name()))));
          call.sendResponseHeaders(domain.admin().post(inDomain("commands"), command).status(), -1);
        });
    queue.enqueueAll(ids("m", 12));
    ServerLog log = ServerLog.fromNow();

    push(queue, Map.of("concurrency", 1)).expect(201);

    awaitFinished(queue);
    assertThat(next.drain()).isEqualTo(ids("m", 12));
    assertThat(state(queue).has("failing")).isFalse();
    assertThat(log.lines()).noneMatch(line -> line.contains("A push failed"));
  }

  @Test
  void runningCallsAreSettledAfterAChangeAndLaterMessagesFollowIt() {
    endpoint.answering(this::hold);
    RestQueue moved = RestQueue.in(domain, ONE_ATTEMPT);
    RestQueue deleted = RestQueue.in(domain, ONE_ATTEMPT);
    for (RestQueue queue : List.of(moved, deleted)) {
      queue.enqueue("running").expect(201);
      push(queue, Map.of()).expect(201);
    }
    endpoint.awaitCalls(RUN, 2);

    try (WebhookReceiver other = WebhookReceiver.start()) {
      deleted.caller().delete(deleted.path() + "/push").expect(204);
      deleted.enqueue("later").expect(201);
      push(moved, Map.of("url", other.url(RUN))).expect(200);
      moved.enqueue("later").expect(201);
      other.awaitCalls(RUN, 1);
      answer.complete(503);

      awaitFinished(moved);
      assertThat(other.calls()).map(call -> idOf(json(call))).containsExactly("later", "running");
    }
    assertThat(state(moved).has("failing")).isFalse();
    eventually(() -> assertThat(deleted.counter("readyMessages")).isEqualTo(2));
    assertThat(endpoint.calls()).hasSize(2);
  }

  private static void verify(String secret, Call call) throws Exception {
    new Webhook(secret).verify(call.body(), HttpHeaders.of(call.headers(), (name, value) -> true));
  }
}

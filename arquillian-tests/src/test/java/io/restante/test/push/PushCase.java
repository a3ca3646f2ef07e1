package io.restante.test.push;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import io.restante.test.fixture.RestLeases;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import io.restante.test.webhook.WebhookReceiver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;

/** A test of pushes in a new domain. All its pushes are deleted at the end. */
abstract class PushCase {
  /** With one attempt, a wrongly counted attempt parks the message. */
  static final Map<String, ?> ONE_ATTEMPT = Map.of("maxAttempts", 1);

  static final String RUN = "/run";
  private static final ObjectMapper JSON = new ObjectMapper();

  final TestDomain domain;
  final WebhookReceiver endpoint = WebhookReceiver.start();

  /** Ends the calls that {@link #hold} keeps waiting. */
  final CompletableFuture<Integer> answer = new CompletableFuture<>();

  /** The sources of a push. */
  enum Kind {
    QUEUE,
    GROUP
  }

  PushCase(RestClient admin) {
    domain = TestDomain.newDomain(admin);
  }

  @AfterEach
  void deletePushes() {
    answer.complete(204);
    endpoint.close();
    for (JsonNode push : domain.admin().get(inDomain("pushes")).expect(200).json().path("pushes")) {
      domain.admin().delete(inDomain(push.path("resource").asText() + "/push")).expect(204);
    }
  }

  String inDomain(String resource) {
    return "/domains/" + domain.domain() + "/" + resource;
  }

  RestLeases<?, ?> source(Kind kind, Map<String, ?> settings) {
    return kind == Kind.QUEUE
        ? RestQueue.in(domain, settings)
        : RestGroup.of(RestTopic.in(domain, Map.of()), settings);
  }

  static void send(RestLeases<?, ?> source, String id, Map<String, ?> fields) {
    (source instanceof RestGroup group
            ? group.topic().publish(id, fields)
            : ((RestQueue) source).enqueue(id, fields))
        .expect(201);
  }

  /** Sets a push to the path {@link #RUN}. The fields may replace the URL. */
  Reply push(RestLeases<?, ?> source, Map<String, ?> fields) {
    Map<String, Object> body = new HashMap<>(Map.of("url", endpoint.url(RUN)));
    body.putAll(fields);
    return source.caller().put(source.path() + "/push", body);
  }

  static JsonNode state(RestLeases<?, ?> source) {
    return source.caller().get(source.path() + "/push").expect(200).json();
  }

  /** Waits for a back-off. Returns its state. */
  static JsonNode awaitFailing(RestLeases<?, ?> source, String code) {
    return await()
        .atMost(Duration.ofSeconds(30))
        .alias(code)
        .until(
            () -> state(source).path("failing"),
            failing -> failing.path("code").asText().equals(code));
  }

  static List<String> reasonsOfDeadLetters(RestLeases<?, ?> source) {
    return source
        .caller()
        .get(source.path() + "/dead-letters")
        .expect(200)
        .json()
        .findValuesAsText("reason");
  }

  /** Waits until all is acknowledged. */
  static void awaitFinished(RestLeases<?, ?> source) {
    String left = source instanceof RestGroup ? "/lag/events" : "/storedMessages";
    eventually(() -> assertThat(source.get().json().at(left).asInt(-1)).isZero());
    assertThat(reasonsOfDeadLetters(source)).isEmpty();
  }

  /** Keeps a call waiting for {@link #answer}. */
  void hold(HttpExchange call) throws IOException {
    call.sendResponseHeaders(answer.join(), -1);
  }

  static JsonNode json(WebhookReceiver.Call call) {
    return json(call.body().getBytes(UTF_8));
  }

  static JsonNode json(byte[] body) {
    try {
      return JSON.readTree(body);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String idOf(JsonNode delivery) {
    return delivery.path(delivery.has("eventId") ? "eventId" : "messageId").asText();
  }

  static List<String> ids(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
  }

  static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(60)).untilAsserted(assertion);
  }
}

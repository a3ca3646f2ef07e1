package io.restante.test.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.queue.RestQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;

/** A test of forwards between two new domains. All its forwards are deleted at the end. */
abstract class ForwardCase {

  static final Map<String, String> STRICT = Map.of("ordering", "STRICT_PER_KEY");

  final TestDomain paris;
  final TestDomain berlin;
  final RestQueue source;
  final RestQueue target;
  private final List<RestQueue> sources = new ArrayList<>();

  ForwardCase() {
    this(RestClient.admin());
  }

  /** Gives the source one attempt, so that a wrongly counted attempt parks the message. */
  ForwardCase(RestClient admin) {
    paris = TestDomain.newDomain(admin);
    berlin = TestDomain.newDomain(admin);
    source = RestQueue.in(paris, Map.of("maxAttempts", 1));
    target = RestQueue.in(berlin, Map.of());
  }

  @AfterEach
  void deleteForwards() {
    sources.forEach(
        queue -> assertThat(deleteForward(queue.as(paris.admin())).status()).isIn(204, 404));
  }

  Reply forward(RestQueue from, RestQueue to) {
    return forward(from, to, Map.of());
  }

  Reply forward(RestQueue from, RestQueue to, Map<String, ?> fields) {
    Map<String, Object> body = new HashMap<>(Map.of("domain", to.domain(), "queue", to.name()));
    body.putAll(fields);
    sources.add(from);
    return from.caller().put(from.path() + "/forward", body);
  }

  static Reply readForward(RestQueue queue) {
    return queue.caller().get(queue.path() + "/forward");
  }

  static Reply deleteForward(RestQueue queue) {
    return queue.caller().delete(queue.path() + "/forward");
  }

  static void deleteQueue(RestQueue queue) {
    queue.caller().delete(queue.path() + "?force=true").expect(204);
  }

  /** Returns the grants for a forward from Paris to Berlin, except for these capabilities. */
  TestDomain.Grant[] grants(String... without) {
    return Stream.of(
            paris.grant("transfer:operate", "queues/*"),
            paris.grant("queue:consume", "queues/*"),
            berlin.grant("queue:enqueue", "queues/*"),
            // Without any grant in a domain, a refusal is NOT_FOUND.
            berlin.grant("queue:inspect", "queues/*"))
        .filter(grant -> !List.of(without).contains(grant.capability()))
        .toArray(TestDomain.Grant[]::new);
  }

  /**
   * Waits until another forward has started and has sent a message. Earlier forwards had the same
   * time.
   */
  void awaitOtherForward() {
    RestQueue other = RestQueue.in(paris, Map.of());
    other.enqueue("other").expect(201);
    forward(other, RestQueue.in(berlin, Map.of())).expect(201);
    awaitEmpty(other);
  }

  static JsonNode failing(RestQueue queue) {
    return readForward(queue).expect(200).json().path("failing");
  }

  static void awaitFailing(RestQueue queue, String code) {
    eventually(() -> assertThat(failing(queue).path("code").asText()).isEqualTo(code));
  }

  /** Waits until the queue stores no message, and so no dead letter. */
  static void awaitEmpty(RestQueue queue) {
    eventually(() -> assertThat(queue.counter("storedMessages")).isZero());
  }

  static void awaitState(RestQueue queue, String id, String state) {
    eventually(() -> assertThat(queue.state(id)).as(id).isEqualTo(state));
  }

  static void awaitParked(RestQueue queue, String id, String reason) {
    awaitState(queue, id, "DEAD_LETTERED");
    assertThat(queue.inspect(id).text("reason")).isEqualTo(reason);
  }

  static void eventually(ThrowingRunnable assertion) {
    await().atMost(Duration.ofSeconds(30)).untilAsserted(assertion);
  }

  static List<String> ids(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
  }

  /** Returns the name of the metric that counts the messages with this outcome. */
  static String metricOf(String outcome) {
    return "restante_transfer_messages_total\\{[^}]*outcome=\"" + outcome + "\"[^}]*}";
  }
}

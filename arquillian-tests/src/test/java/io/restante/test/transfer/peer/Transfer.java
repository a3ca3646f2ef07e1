package io.restante.test.transfer.peer;

import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.restante.test.durability.Retries;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Soak;
import io.restante.test.queue.RestQueue;
import io.restante.test.queue.RestQueue.Given;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** A source queue and a target queue, with their producer and their consumer. */
final class Transfer implements AutoCloseable {
  static final String COMPETING = "COMPETING";
  static final String STRICT = "STRICT_PER_KEY";
  static final Duration LIMIT = Duration.ofMinutes(2);

  private static final int BATCH = 100;
  private static final int KEYS = Soak.size(10, 100);

  private final RestQueue source;
  private final RestQueue target;
  private final boolean ordered;
  private int sent;
  private int consumed;

  Transfer(TestDomain from, TestDomain to, String ordering, int leaseSeconds) {
    source =
        RestQueue.in(
            from, Map.of("ordering", ordering, "maxAttempts", 20, "maxLeaseSeconds", leaseSeconds));
    target = RestQueue.in(to, Map.of("ordering", ordering));
    ordered = ordering.equals(STRICT);
  }

  RestQueue source() {
    return source;
  }

  RestQueue target() {
    return target;
  }

  int sent() {
    return sent;
  }

  void forwardLocally() {
    source
        .caller()
        .put(path(), Map.of("domain", target.domain(), "queue", target.name()))
        .expect(201);
  }

  /** Sets up the forward, as soon as the node has read the settings of the peer. */
  void forwardTo(PeerSettings peer) {
    forwardTo(peer, source.caller());
  }

  void forwardTo(PeerSettings peer, RestClient operator) {
    Map<String, String> forward =
        Map.of("peer", peer.name(), "domain", target.domain(), "queue", target.name());
    await().untilAsserted(() -> operator.put(path(), forward).expect(201));
  }

  /** Returns the field {@code failing} of the forward, which may be a missing node. */
  JsonNode failing() {
    return answered(() -> source.caller().get(path())).path("failing");
  }

  /** Waits until the forward backs off. Returns its field {@code failing}. */
  JsonNode awaitFailing() {
    return await().atMost(Duration.ofSeconds(30)).until(this::failing, JsonNode::isObject);
  }

  /** Sends numbered messages. Repeats each request until all its messages are stored. */
  void send(int messages) {
    int end = sent + messages;
    while (sent < end) {
      List<Map<String, Object>> items =
          IntStream.range(sent, Math.min(end, sent + BATCH)).mapToObj(this::message).toList();
      Retries.until(
          () ->
              source
                  .caller()
                  .post("/domains/" + source.domain() + "/messages", Map.of("items", items)),
          reply -> reply.status() == 200 && reply.json().findValues("problem").isEmpty());
      sent += items.size();
    }
  }

  private Map<String, Object> message(int number) {
    Map<String, Object> message =
        RestQueue.message("m" + number, Map.of("queue", source.name(), "payload", number));
    if (ordered) {
      message.put("orderingKey", "key" + number % KEYS);
    }
    return message;
  }

  /** Waits until the source has no pending messages. Requires that none is parked. */
  void awaitAcknowledged() {
    JsonNode counters =
        await()
            .atMost(LIMIT)
            .until(
                () -> answered(source::get),
                queue -> queue.get("storedMessages").equals(queue.get("deadLetterMessages")));
    assertThat(counters.get("deadLetterMessages").asLong()).as("parked messages").isZero();
  }

  /**
   * Consumes the target. Requires each message that was sent since the last call: once, and in the
   * order of its key.
   */
  void requireDelivered() {
    awaitAcknowledged();
    List<Integer> expected = IntStream.range(consumed, sent).boxed().toList();
    List<Integer> received = consume();
    assertThat(received.stream().sorted().toList()).isEqualTo(expected);
    if (ordered) {
      assertThat(byKey(received)).isEqualTo(byKey(expected));
    }
    consumed = sent;
  }

  private List<Integer> consume() {
    List<Integer> numbers = new ArrayList<>();
    for (List<Given> page = receive(); !page.isEmpty(); page = receive()) {
      for (Given delivery : page) {
        assertThat(delivery.messageId()).isEqualTo("m" + delivery.payload());
        numbers.add(delivery.payload().asInt());
      }
      Given[] deliveries = page.toArray(Given[]::new);
      assertThat(answered(() -> target.settle("ack", deliveries)).findValuesAsText("result"))
          .containsOnly("ACKED");
    }
    return numbers;
  }

  private List<Given> receive() {
    return RestQueue.deliveries(retried(() -> target.receive(Map.of("maxMessages", BATCH))));
  }

  private static Map<Integer, List<Integer>> byKey(List<Integer> numbers) {
    return numbers.stream().collect(groupingBy(number -> number % KEYS));
  }

  private static JsonNode answered(Callable<Reply> request) {
    return retried(request).expect(200).json();
  }

  /** Repeats a request while the node reconnects to its database. */
  private static Reply retried(Callable<Reply> request) {
    return Retries.until(request, reply -> reply.status() < 500);
  }

  private String path() {
    return source.path() + "/forward";
  }

  /** Deletes the forward, so that it does not run during other tests. */
  @Override
  public void close() {
    source.caller().delete(path());
  }
}

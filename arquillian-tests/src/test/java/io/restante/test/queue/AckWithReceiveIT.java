package io.restante.test.queue;

import static io.restante.test.fixture.RestLeases.acks;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.Reply;
import io.restante.test.queue.RestQueue.Given;
import io.restante.test.request.Refusals;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Acknowledgements that consumers send with their next receive. */
@ExtendWith(OwnResources.class)
record AckWithReceiveIT(TestDomain domain, RestQueue queue) {

  @AfterEach
  void requireConsistentQueue() {
    QueueBooks.requireRight(queue);
  }

  @Test
  void deliveryIsAcknowledgedBeforeTheNextMessageIsLeased() {
    RestQueue narrow = RestQueue.in(domain, Map.of("maxInFlightMessages", 1));
    narrow.enqueueAll(List.of("m1", "m2"));
    Given first = narrow.take();

    Reply reply = narrow.receive(Map.of("ack", List.of(first.token())));

    assertThat(acks(reply)).containsExactly("ACKED");
    assertThat(RestQueue.deliveries(reply)).extracting(Given::messageId).containsExactly("m2");
    assertThat(narrow.state("m1")).isEqualTo("ACKED");
  }

  @Test
  void waitingReceiveDoesNotDelayTheAcknowledgement() {
    queue.enqueue("m1").expect(201);
    Given first = queue.take();

    CompletableFuture<Reply> waiting =
        queue.receiveAsync(Map.of("ack", List.of(first.token()), "waitSeconds", 25));

    await().atMost(Duration.ofSeconds(20)).until(() -> queue.state("m1").equals("ACKED"));
    assertThat(waiting).isNotDone();
    queue.enqueue("m2").expect(201);
    assertThat(acks(waiting.join())).containsExactly("ACKED");
    assertThat(RestQueue.deliveries(waiting.join())).hasSize(1);
  }

  @Test
  void repeatedRequestReturnsTheSameResults() {
    queue.enqueueAll(List.of("m1", "m2"));
    Map<String, Object> first = withAck("r1", queue.take());

    Reply reply = queue.receive(first);
    Reply repeated = queue.receive(first);

    assertThat(acks(reply)).containsExactly("ACKED");
    assertThat(acks(repeated)).containsExactly("ACKED");
    Given second = RestQueue.deliveries(reply).get(0);
    assertThat(RestQueue.deliveries(repeated).get(0).fence()).isEqualTo(second.fence());

    Map<String, Object> last = withAck("r2", second);
    assertThat(RestQueue.deliveries(queue.receive(last))).isEmpty();
    assertThat(acks(queue.receive(last))).as("without a message").containsExactly("ACKED");
    Refusals.require(queue.receive(withAck("r2", second, second)), 409, "CONFLICT");
  }

  private static Map<String, Object> withAck(String requestId, Given... deliveries) {
    Map<String, Object> request = new HashMap<>(Map.of("requestId", requestId));
    request.put("ack", List.of(deliveries).stream().map(Given::token).toList());
    return request;
  }
}

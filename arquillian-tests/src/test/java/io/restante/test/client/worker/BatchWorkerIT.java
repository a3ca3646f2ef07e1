package io.restante.test.client.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.restante.client.RestanteClient;
import io.restante.client.mapper.Jackson2Mapper;
import io.restante.client.worker.Batch;
import io.restante.client.worker.DeadLetterException;
import io.restante.client.worker.ReceivedMessage;
import io.restante.client.worker.Throttle;
import io.restante.client.worker.Worker;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Batches, throttles and typed payloads. */
class BatchWorkerIT extends WorkerCase {
  private final RestQueue queue = RestQueue.in(domain, Map.of("maxAttempts", 1));
  private final QueueAddress orders = address(queue);

  record Order(String item, int count) {}

  @Test
  void eachMessageOfABatchHasItsOwnOutcome() {
    queue.enqueueAll(ids(25));
    List<Integer> sizes = new CopyOnWriteArrayList<>();

    client
        .worker(orders)
        .batchHandler(
            10,
            batch -> {
              sizes.add(batch.size());
              for (ReceivedMessage message : batch) {
                if (message.messageId().equals("m3")) {
                  batch.fail(message, new IOException("No stock"));
                }
              }
            })
        .start();

    awaitState(queue, "m3", "DEAD_LETTERED");
    eventually(() -> assertThat(queue.counter("inFlightMessages")).isZero());
    ids(25).stream().filter(id -> !id.equals("m3")).forEach(id -> awaitState(queue, id, "ACKED"));
    assertThat(sizes).containsExactlyInAnyOrder(10, 10, 5);
    assertThat(queue.inspect("m3").text("detail")).isEqualTo("java.io.IOException: No stock");
  }

  @Test
  void anExceptionFailsTheMessagesThatHaveNoOutcomeYet() {
    queue.enqueueAll(ids(2));

    client
        .worker(orders)
        .batchHandler(
            10,
            batch -> {
              batch.failAt(0, new DeadLetterException("FIRST"));
              throw new DeadLetterException("OTHERS");
            })
        .start();

    ids(2).forEach(id -> awaitState(queue, id, "DEAD_LETTERED"));
    assertThat(ids(2))
        .map(id -> queue.inspect(id).text("reason"))
        .containsExactly("FIRST", "OTHERS");
  }

  @Test
  void closeReleasesTheBatchOfAHandlerThatDoesNotEnd() {
    queue.enqueueAll(ids(3));
    BlockingHandler<Batch<ReceivedMessage>> blocking = new BlockingHandler<>();
    Worker worker = client.worker(orders).batchHandler(10, blocking::handle).start();
    blocking.awaitCalls(1);

    worker.close(Duration.ZERO);

    blocking.awaitInterrupt();
    assertThat(ids(3)).map(queue::state).containsOnly("READY");
  }

  @Test
  @Tag("thorough")
  void lossOfOneLeaseAcknowledgesNoOtherMessageOfTheBatch() {
    queue.enqueueAll(ids(3));
    BlockingHandler<Batch<ReceivedMessage>> blocking = new BlockingHandler<>();
    client
        .worker(orders)
        .leaseDuration(Duration.ofSeconds(6))
        .batchHandler(10, blocking::handle)
        .start();
    blocking.awaitCalls(1);

    eventually(() -> queue.act("cancel", "m0").expect(200));

    blocking.awaitCalls(2);
    assertThat(List.of("m1", "m2")).map(queue::state).isSubsetOf("READY", "LEASED");
    blocking.proceed();
    List.of("m1", "m2").forEach(id -> awaitState(queue, id, "ACKED"));
  }

  @Test
  void aThrottleLimitsTheLeasesAndLetsAcknowledgementsPass() {
    queue.enqueueAll(ids(5));
    Throttle throttle = new Throttle();
    BlockingHandler<ReceivedMessage> blocking = new BlockingHandler<>();
    client.worker(orders).throttle(throttle).handler(blocking).start();

    throttle.allow(2);
    blocking.awaitCalls(2);
    assertThat(queue.counter("inFlightMessages")).isEqualTo(2);
    throttle.allow(0);
    blocking.proceed();

    ids(2).forEach(id -> awaitState(queue, id, "ACKED"));
    assertThat(queue.state("m2")).isEqualTo("READY");
    throttle.allow(1);
    awaitState(queue, "m4", "ACKED");
  }

  @Test
  void payloadsAreObjectsWithAMapper() {
    RestanteClient.Builder builder = clientOf(TestServer.baseUri());
    List<Order> shipped = new CopyOnWriteArrayList<>();

    RestanteClient typed = builder.mapper(new Jackson2Mapper(new ObjectMapper())).build();
    typed.queues().enqueue(orders, "order-17", new Order("lamp", 2));
    typed.worker(orders).handler(message -> shipped.add(message.payloadAs(Order.class))).start();

    open(typed);
    awaitState(queue, "order-17", "ACKED");
    assertThat(shipped).containsExactly(new Order("lamp", 2));
    assertThatThrownBy(() -> client.queues().enqueue(orders, "m", 1))
        .hasMessageContaining("mapper(");
  }

  @Test
  void aBatchInOrderEndsAtItsFirstRefusal() {
    queue.enqueue("m1").expect(201);

    List<OutgoingMessage> messages =
        ids(3).stream().map(id -> OutgoingMessage.of(orders, id, "1")).toList();

    assertThat(client.queues().enqueueInOrder(messages))
        .map(result -> result.failure() == null)
        .containsExactly(true, false, false);
  }
}

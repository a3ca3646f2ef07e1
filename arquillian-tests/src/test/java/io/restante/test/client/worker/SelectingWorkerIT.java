package io.restante.test.client.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.queue.Delivery;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.test.queue.RestQueue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Selectors and large messages in the Java client. */
@Tag("slow")
class SelectingWorkerIT extends WorkerCase {
  private final RestQueue queue = RestQueue.in(domain, Map.of("payloadLimitBytes", 15 << 20));
  private final QueueAddress orders = address(queue);

  @Test
  void workerAndReceiveGetOnlyTheirMatches() {
    for (String region : List.of("us", "eu", "asia")) {
      queue.enqueue(region, Map.of("headers", Map.of("region", region))).expect(201);
    }

    client.worker(orders).selector("region = 'eu'").handler(message -> {}).start();
    ReceiveRequest asian = ReceiveRequest.of(10).withSelector("region = 'asia'");

    awaitState(queue, "eu", "ACKED");
    assertThat(client.queues().receive(orders, asian, Duration.ZERO))
        .map(Delivery::messageId)
        .containsExactly("asia");
    assertThat(queue.state("us")).isEqualTo("READY");
  }

  @Test
  void largeMessageReachesAReceiveAndAWorker() {
    String payload = '"' + "x".repeat((15 << 20) - 100) + '"';
    List<Integer> lengths = new CopyOnWriteArrayList<>();
    client.queues().enqueue(OutgoingMessage.of(orders, "m1", payload));
    client.queues().enqueue(OutgoingMessage.of(orders, "m2", payload));

    client
        .queues()
        .receive(orders, ReceiveRequest.of(10), Duration.ZERO)
        .forEach(message -> lengths.add(message.payload().length()));
    client.worker(orders).handler(message -> lengths.add(message.payload().length())).start();

    awaitState(queue, "m2", "ACKED");
    assertThat(lengths).containsExactly(payload.length(), payload.length());
  }
}

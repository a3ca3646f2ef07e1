package io.restante.test.client.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.access.Protection;
import io.restante.client.worker.ReceivedMessage;
import io.restante.client.worker.Worker;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No handler gets content without its protected parts, unless its worker accepts that. */
@Tag("slow")
class ProtectedWorkersIT extends WorkerCase {
  private static final Protection CARD = Protection.ofFields("/card");
  private static final Map<String, ?> CONTENT = Map.of("payload", Map.of("card", 1));

  private final RestQueue queue = RestQueue.in(domain, Map.of());

  @Test
  void workerWithoutTheGrantLeasesNothing() {
    queue.enqueue("m", CONTENT).expect(201);
    assertThat(client.queues().protect(address(queue), CARD).protection()).isEqualTo(CARD);
    BlockingHandler<ReceivedMessage> accepting = new BlockingHandler<>();

    client.worker(address(queue)).handler(message -> {}).start();
    eventually(() -> assertThat(events.failureCodes).contains("FORBIDDEN"));
    client.worker(address(queue)).acceptRedacted().handler(accepting).start();

    ReceivedMessage message = accepting.awaitCalls(1);
    accepting.proceed();
    assertThat(message.attempt()).isEqualTo(1);
    assertThat(message.payload()).isEqualTo("{}");
    assertThat(message.redacted()).isEqualTo(CARD);
  }

  @Test
  void readerWithoutTheGrantHandlesNothing() {
    RestTopic topic = RestTopic.in(domain, Map.of());
    topic.publish("e", CONTENT).expect(201);
    client.topics().protect(address(topic), CARD);
    List<String> handled = new CopyOnWriteArrayList<>();

    Worker refused = client.reader(address(topic)).handler(event -> handled.add("refused")).start();
    client
        .reader(address(topic))
        .acceptRedacted()
        .handler(event -> handled.add(event.payload()))
        .start();

    eventually(() -> assertThat(refused.state().toString()).contains("FORBIDDEN"));
    eventually(() -> assertThat(handled).containsExactly("{}"));
  }
}

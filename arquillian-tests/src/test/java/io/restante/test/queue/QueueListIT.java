package io.restante.test.queue;

import io.restante.test.contract.ListContract;
import io.restante.test.contract.OwnResources;
import io.restante.test.fixture.TestDomain;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ExtendWith;

/** The contract of all lists of resources, for queues. */
@ExtendWith(OwnResources.class)
record QueueListIT(TestDomain domain) implements ListContract {

  @Override
  public String kind() {
    return "queue";
  }

  @Override
  public String collection() {
    return "queues";
  }

  @Override
  public String reader() {
    return "queue:inspect";
  }

  @Override
  public String sender() {
    return "queue:enqueue";
  }

  @Override
  public List<String> numbers() {
    return List.of("storedMessages", "inFlightMessages", "deadLetterMessages");
  }

  @Override
  public boolean create(String name, int index) {
    RestQueue queue = RestQueue.named(domain, name);
    queue.put(Map.of("maxAttempts", 1)).expect(201);
    int stored = index % 4;
    queue.enqueueAll(IntStream.range(0, stored).mapToObj(i -> "m" + i).toList());
    if (stored > 1) {
      queue.result(index % 3 == 0 ? "nack" : "renew", queue.take());
    }
    boolean paused = index % 4 == 2;
    if (paused) {
      queue.pause().expect(200);
    }
    return paused;
  }

  @Override
  public String inconsistent() {
    return "UPDATE queue_counter SET inconsistent_since = UTC_TIMESTAMP(3) WHERE queue_id = %d";
  }
}

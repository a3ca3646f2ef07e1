package io.restante.test.durability;

import io.restante.test.queue.RestQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A producer that keeps messages in a queue, so that its consumers have work at any moment. */
public final class Supply implements AutoCloseable {
  private static final int BATCH = 48;

  private final RestQueue queue;
  private final Clients producer = new Clients();
  private final List<String> sent = new ArrayList<>();

  public Supply(RestQueue queue) {
    this.queue = queue;
  }

  public void start() {
    producer.repeat(this::refill);
  }

  private void refill() {
    List<String> ids =
        IntStream.range(sent.size(), sent.size() + BATCH).mapToObj(i -> "order-" + i).toList();
    Retries.untilSuccess(() -> queue.enqueueBatch(ids));
    sent.addAll(ids);
    Retries.until(
        queue::get, state -> state.json().path("storedMessages").asLong(BATCH) < BATCH / 2);
  }

  /** Stops sending, and returns the ids of all messages. The consumers must still run. */
  public List<String> finish() {
    producer.finish();
    return sent;
  }

  @Override
  public void close() {
    producer.close();
  }
}

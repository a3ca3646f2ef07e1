package io.restante.test.durability;

import io.restante.test.queue.RestQueue;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** A producer that keeps messages in a queue, so that its consumers have work at any moment. */
public final class BackgroundProducer implements AutoCloseable {
  private final RestQueue queue;
  private final int batch;
  private final Clients producer = new Clients();
  private final List<String> sent = new CopyOnWriteArrayList<>();

  public BackgroundProducer(RestQueue queue) {
    this(queue, 48);
  }

  /**
   * @param batch the number of messages that it sends when less than half as many are left
   */
  public BackgroundProducer(RestQueue queue, int batch) {
    this.queue = queue;
    this.batch = batch;
  }

  public void start() {
    producer.repeat(this::refill);
  }

  private void refill() {
    List<String> ids =
        IntStream.range(sent.size(), sent.size() + batch).mapToObj(i -> "order-" + i).toList();
    Retries.untilSuccess(() -> queue.enqueueBatch(ids));
    sent.addAll(ids);
    // The consumers may need many kills and restarts for this. The test limits the time of each.
    Retries.withoutLimit(
        queue::get, state -> state.json().path("storedMessages").asLong(batch) < batch / 2);
  }

  /** Waits until the condition is true. Fails as soon as the producer has failed. */
  public void await(Callable<Boolean> condition) {
    producer.await(condition);
  }

  /**
   * Stops sending after at least two batches, and returns the ids of all. The consumers must still
   * run.
   */
  public List<String> finish() {
    await(() -> sent.size() >= 2 * batch);
    producer.finish();
    return sent;
  }

  @Override
  public void close() {
    producer.close();
  }
}

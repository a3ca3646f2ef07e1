package io.restante.bench.transfer;

import io.restante.bench.HttpConnection;
import io.restante.bench.Load;
import io.restante.bench.queue.RestQueues;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/** Measures how fast a consumer inside Restante empties a queue. */
final class Backlog {
  private static final Duration POLL = Duration.ofMillis(20);
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private Backlog() {}

  /**
   * Creates the consumer, and deletes it when the queue is empty. Measures from the first
   * acknowledgement, because a new consumer starts at the next full second.
   *
   * @param consumer {@code forward} or {@code push}
   */
  static Load emptyWith(
      String consumer, byte[] settings, RestQueues queues, String queue, int messages) {
    String path = queues.path(queue) + "/" + consumer;
    try (HttpConnection connection = queues.connect()) {
      connection.expect(201, "PUT", path, "application/json", settings);
      RestQueues.Session source = queues.open(connection, queue);
      long left = awaitFewerThan(messages, source);
      long start = System.nanoTime();
      awaitFewerThan(1, source);
      double perSecond = left * 1e9 / (System.nanoTime() - start);
      connection.expect(204, "DELETE", path, null, new byte[0]);
      return new Load(perSecond, messages, new Histogram(3));
    }
  }

  private static long awaitFewerThan(int limit, RestQueues.Session source) {
    long start = System.nanoTime();
    while (System.nanoTime() - start < LIMIT.toNanos()) {
      long stored = source.stored();
      if (stored < limit) {
        return stored;
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
    throw new IllegalStateException("The queue still has " + source.stored() + " messages.");
  }
}

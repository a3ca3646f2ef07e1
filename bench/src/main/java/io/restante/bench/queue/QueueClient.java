package io.restante.bench.queue;

import io.restante.bench.Client;
import java.time.Duration;
import java.util.function.IntUnaryOperator;
import java.util.function.ToIntFunction;

/** A client that repeats the same operations on a queue. */
public final class QueueClient implements Client {
  /** How long a client waits for a message before it reports a loss. */
  static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final QueueSession session;
  private final ToIntFunction<QueueSession> work;

  private QueueClient(QueueSession session, ToIntFunction<QueueSession> work) {
    this.session = session;
    this.work = work;
  }

  /** Returns a client that stores one message at a time. */
  public static Client enqueuer(QueueSession session) {
    return new QueueClient(
        session,
        queue -> {
          queue.enqueue();
          return 1;
        });
  }

  /** Returns a client that receives and acknowledges pages of messages until the queue is empty. */
  public static Client consumer(QueueSession session, int page) {
    return new QueueClient(
        session,
        queue -> {
          int messages = queue.receiveAndAck(page);
          return messages == 0 ? Client.NOTHING_LEFT : messages;
        });
  }

  /**
   * Returns a client that stores a message, and then receives and acknowledges one. This is rarely
   * the same message.
   */
  public static Client life(QueueSession session) {
    return new QueueClient(
        session,
        queue -> {
          queue.enqueue();
          return receiveAll(1, queue::receiveAndAck);
        });
  }

  /**
   * Receives a number of messages, and returns this number.
   *
   * @param receive takes up to the given number of messages, and returns how many it has got
   */
  static int receiveAll(int messages, IntUnaryOperator receive) {
    long start = System.nanoTime();
    for (int left = messages; left > 0; left -= receive.applyAsInt(left)) {
      if (System.nanoTime() - start > TIMEOUT.toNanos()) {
        throw new IllegalStateException("A message was stored, but no message can be received.");
      }
    }
    return messages;
  }

  @Override
  public int work() {
    return work.applyAsInt(session);
  }

  @Override
  public void close() {
    session.close();
  }
}

package io.restante.bench.queue;

import io.restante.bench.Client;
import io.restante.bench.Load;
import io.restante.bench.Servers;
import io.restante.bench.Texts;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.BitSet;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;

/**
 * One round of a producer and a consumer that work at the same time, each on its own connection.
 * Each body starts with a number. The round fails unless each number arrives exactly once.
 */
public final class MessageStream {
  /** The window of the case {@code stream}. */
  static final int SHORT = 16;

  /** The window of the case {@code long-stream}. */
  public static final int LONG = 256;

  /** The number of windows of messages that may be sent and not acknowledged. */
  private static final int BACKLOG = 4;

  private final int size;
  private final Semaphore window;
  private final Semaphore backlog;
  private final AtomicInteger sent = new AtomicInteger();
  private final BitSet received = new BitSet();
  private final byte[] body = Texts.ascii(QueueSystem.TEXT);
  private volatile boolean sending = true;
  private volatile Throwable sendFailure;

  private MessageStream(int size) {
    this.size = size;
    this.window = new Semaphore(size);
    this.backlog = new Semaphore(BACKLOG * size);
  }

  /** Runs a round on a queue of Restante, with Qpid JMS. */
  public static Load run(Duration time, int window, Servers servers, String queue) {
    return run(time, window, prefetch -> JmsQueues.of(servers, prefetch).open(queue));
  }

  /**
   * Runs a round. The messages that are still in flight after the time do not count.
   *
   * @param window the greatest number of unconfirmed sends, and the prefetch of the consumer
   * @param sessions opens a connection with a prefetch
   */
  static Load run(Duration time, int window, IntFunction<StreamSession> sessions) {
    MessageStream stream = new MessageStream(window);
    return Load.closed(
        2,
        time,
        i ->
            i == 0
                ? stream.consumer(sessions.apply(window))
                : stream.producer(sessions.apply(window)));
  }

  private Client producer(StreamSession session) {
    return Client.of(
        () -> send(session),
        () -> {
          sending = false;
          try (session) {
            acquire(window, size, "The last sends were not confirmed.");
          }
        });
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The callback keeps the failure.
  private int send(StreamSession session) {
    acquire(backlog, 1, "The consumer receives no messages.");
    acquire(window, 1, "The sends are not confirmed.");
    byte[] numbered = ByteBuffer.wrap(body.clone()).putInt(sent.getAndIncrement()).array();
    session
        .send(numbered)
        .whenComplete(
            (confirmed, failure) -> {
              if (failure != null) {
                sendFailure = failure;
              }
              window.release();
            });
    return 0;
  }

  private void acquire(Semaphore permits, int count, String problem) {
    try {
      if (!permits.tryAcquire(count, QueueClient.TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        throw new IllegalStateException(problem);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
    if (sendFailure != null) {
      throw new IllegalStateException("A send failed.", sendFailure);
    }
  }

  private Client consumer(StreamSession session) {
    return Client.of(
        () -> {
          if (receive(session)) {
            return 1;
          }
          return sending ? 0 : Client.NOTHING_LEFT;
        },
        () -> {
          try (session) {
            receiveRest(session);
          }
        });
  }

  private boolean receive(StreamSession session) {
    Optional<byte[]> content = session.take();
    content.ifPresent(this::count);
    return content.isPresent();
  }

  private void count(byte[] content) {
    StreamSession.checkLength(content);
    int number = ByteBuffer.wrap(content).getInt();
    if (number < 0 || number >= sent.get() || received.get(number)) {
      throw new IllegalStateException("Message " + number + " arrived twice, or was not sent.");
    }
    received.set(number);
    backlog.release();
  }

  private void receiveRest(StreamSession session) {
    long start = System.nanoTime();
    while (sending || received.cardinality() < sent.get()) {
      if (!receive(session) && System.nanoTime() - start > QueueClient.TIMEOUT.toNanos()) {
        throw new IllegalStateException(
            "Only %d of %d messages arrived.".formatted(received.cardinality(), sent.get()),
            sendFailure);
      }
    }
  }
}

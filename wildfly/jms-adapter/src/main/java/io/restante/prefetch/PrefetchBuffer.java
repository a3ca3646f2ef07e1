package io.restante.prefetch;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Holds the messages that are leased for a fast consumer before it has a slot or credit for them.
 * Otherwise each delivery, or each small part of credit, would wait for a transaction of its own.
 * Not thread-safe.
 */
public final class PrefetchBuffer<T> {
  /** With fewer messages in a period, a receive for each of them costs the consumer little. */
  public static final int MIN_DELIVERIES_PER_PERIOD = 8;

  private final Duration hold;
  private final LongSupplier nanos;
  private final Consumer<T> release;
  private final RateCounter deliveries;
  private final Deque<BufferedMessage<T>> messages = new ArrayDeque<>();

  private record BufferedMessage<T>(T message, long since) {}

  /**
   * @param period the consumer may lease in advance as many messages as it has taken in this time
   * @param hold after this time, the messages are released in their order, so that other consumers
   *     get them
   */
  public PrefetchBuffer(Duration period, Duration hold, LongSupplier nanos, Consumer<T> release) {
    this.hold = hold;
    this.nanos = nanos;
    this.release = release;
    this.deliveries = new RateCounter(nanos, period);
  }

  public void countDelivery() {
    deliveries.count();
  }

  /** Returns how many messages the consumer should have in advance. */
  public int target() {
    return target(MIN_DELIVERIES_PER_PERIOD);
  }

  /** Returns the same for a consumer that counts as fast from another number of deliveries. */
  public int target(int minDeliveries) {
    int pace = deliveries.last();
    return pace < minDeliveries ? 0 : pace;
  }

  public int size() {
    return messages.size();
  }

  public void add(T message) {
    messages.add(new BufferedMessage<>(message, nanos.getAsLong()));
  }

  public Optional<T> take() {
    return Optional.ofNullable(messages.poll()).map(BufferedMessage::message);
  }

  /** Releases all messages if the first was held for too long. Returns how long they may stay. */
  public Optional<Duration> releaseIfLate() {
    Optional<Duration> left =
        Optional.ofNullable(messages.peek())
            .map(first -> hold.minusNanos(nanos.getAsLong() - first.since()))
            .filter(rest -> rest.compareTo(Duration.ZERO) > 0);
    if (left.isEmpty()) {
      releaseAll();
    }
    return left;
  }

  public void releaseAll() {
    while (!messages.isEmpty()) {
      release.accept(messages.remove().message());
    }
  }
}

package io.restante.jms.bean;

import io.restante.jms.spi.Delivery;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The messages that are leased for a fast bean before it has a slot for them. Otherwise each
 * delivery would wait for a transaction of its own. The links of AMQP have similar rules, in
 * classes that this module cannot see. Not thread-safe.
 */
final class Reserve {
  /** After this time, the messages are released, so that other consumers get them. */
  static final Duration HOLD = Duration.ofMillis(200);

  /** A bean may lease in advance as many messages as it has finished in this time. */
  static final Duration PERIOD = Duration.ofMillis(80);

  /** With fewer messages in a period, a receive for each of them costs the bean little. */
  static final int LEAST_PACE = 8;

  /** With this many bytes, the reserve asks for no more messages. */
  static final int MOST_BYTES = 4 << 20;

  private final LongSupplier nanos;
  private final Deque<Held> messages = new ArrayDeque<>();
  private long bytes;
  private long periodBegun;
  private int inPeriod;
  private int pace;

  private record Held(Delivery delivery, long since) {}

  Reserve(LongSupplier nanos) {
    this.nanos = nanos;
    this.periodBegun = nanos.getAsLong();
  }

  /** Notes that a delivery has ended. */
  void countDelivery() {
    endPeriod();
    inPeriod++;
  }

  /** Returns how many messages to lease in advance now. It waits until a receive is worth it. */
  int wanted() {
    endPeriod();
    boolean isWorth = pace >= LEAST_PACE && messages.size() <= pace / 4 && bytes < MOST_BYTES;
    return isWorth ? pace - messages.size() : 0;
  }

  void add(Delivery delivery) {
    messages.add(new Held(delivery, nanos.getAsLong()));
    bytes += delivery.message().length;
  }

  Optional<Delivery> take() {
    Optional<Delivery> first = Optional.ofNullable(messages.poll()).map(Held::delivery);
    first.ifPresent(delivery -> bytes -= delivery.message().length);
    return first;
  }

  /**
   * Releases all messages if the first was held for too long. Returns how long the others may stay.
   */
  Optional<Duration> releaseIfLate() {
    Optional<Duration> left =
        Optional.ofNullable(messages.peek())
            .map(first -> HOLD.minusNanos(nanos.getAsLong() - first.since()))
            .filter(rest -> rest.compareTo(Duration.ZERO) > 0);
    if (left.isEmpty()) {
      releaseAll();
    }
    return left;
  }

  void releaseAll() {
    while (!messages.isEmpty()) {
      take().ifPresent(Delivery::release);
    }
  }

  private void endPeriod() {
    long now = nanos.getAsLong();
    if (now - periodBegun >= PERIOD.toNanos()) {
      pace = now - periodBegun >= 2 * PERIOD.toNanos() ? 0 : inPeriod;
      inPeriod = 0;
      periodBegun = now;
    }
  }
}

package io.restante.jms.bean;

import io.restante.jms.spi.Delivery;
import io.restante.prefetch.PrefetchBuffer;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the concurrent deliveries of one MDB to its {@code maxSession}: each delivery takes a
 * slot. Also holds the MDB's {@link PrefetchBuffer} and its back-off. The {@link MdbReceiver} waits
 * here. The prefetch buffer has messages only while no slot is free.
 */
final class DeliverySlots {
  static final Duration PREFETCH_RATE_INTERVAL = Duration.ofMillis(80);
  static final Duration PREFETCH_HOLD_TIMEOUT = Duration.ofMillis(200);

  /** With this many bytes, the prefetch buffer asks for no more messages. */
  static final int MAX_PREFETCH_BYTES = 4 << 20;

  /**
   * With one slot and no prefetch, each delivery waits for a receive. On a slow machine, that alone
   * would keep the MDB below the usual threshold for prefetching.
   */
  static final int MIN_DELIVERIES_OF_ONE_SLOT = 3;

  private static final Duration MIN_BACKOFF = Duration.ofSeconds(1);

  /** A bean pauses after this many postponed deliveries for each slot, without a success. */
  private static final int POSTPONED_IN_A_ROW = 4;

  private final int all;
  private final PrefetchBuffer<Delivery> prefetchBuffer;
  private long prefetchedBytes;
  private int inUse;
  private long failures;
  private int postponed;
  private boolean stopped;
  private Duration backOff = Duration.ZERO;
  private long pausedUntil = System.nanoTime();

  /**
   * What the next receive should ask for.
   *
   * @param timeout how long the receive may wait, if the prefetch buffer limits that
   * @param failures the failed deliveries so far that its messages must not overtake
   */
  record Demand(int messages, Optional<Duration> timeout, long failures) {}

  DeliverySlots(int all, LongSupplier nanos) {
    this.all = all;
    this.prefetchBuffer =
        new PrefetchBuffer<>(
            PREFETCH_RATE_INTERVAL,
            PREFETCH_HOLD_TIMEOUT,
            nanos,
            held -> count(held, -1).release());
  }

  /** Waits until the bean may receive. Returns nothing after the stop. */
  synchronized Optional<Demand> awaitDemand() throws InterruptedException {
    while (!stopped) {
      Optional<Duration> hold = prefetchBuffer.releaseIfLate();
      int wanted = all - inUse + refill();
      if (isPaused()) {
        TimeUnit.NANOSECONDS.timedWait(this, pausedUntil - System.nanoTime());
      } else if (wanted > 0) {
        return Optional.of(new Demand(wanted, hold, failures));
      } else if (hold.isPresent()) {
        TimeUnit.NANOSECONDS.timedWait(this, hold.get().toNanos());
      } else {
        wait();
      }
    }
    return Optional.empty();
  }

  /**
   * Takes a slot for a message, and returns true. Otherwise adds it to the prefetch buffer, or
   * releases it: after the stop, during a back-off, and if it would overtake a failed message.
   */
  synchronized boolean take(Delivery delivery, Demand demand) {
    if (stopped || isPaused() || demand.failures() != failures) {
      delivery.release();
    } else if (inUse == all) {
      prefetchBuffer.add(count(delivery, 1));
    } else {
      inUse++;
      return true;
    }
    return false;
  }

  /** Ends a delivery. Returns the next message for its slot, or frees the slot. */
  synchronized Optional<Delivery> next() {
    prefetchBuffer.countDelivery();
    Optional<Delivery> next = prefetchBuffer.take().map(held -> count(held, -1));
    if (next.isEmpty()) {
      inUse--;
    }
    if (next.isEmpty() || refill() > 0) {
      notifyAll();
    }
    return next;
  }

  /** Notes a failed delivery. With one slot, its message comes again before the later ones. */
  synchronized void failed() {
    if (all == 1) {
      failures++;
      prefetchBuffer.releaseAll();
    }
  }

  /** Notes a delivery whose target has refused for now. Pauses if no other delivery succeeds. */
  synchronized void postponed(Duration longestPause) {
    if (++postponed >= POSTPONED_IN_A_ROW * all) {
      postponed = 0;
      backOff(longestPause);
    }
  }

  synchronized int inUse() {
    return inUse;
  }

  /** Pauses twice as long as the last time. Failures during a pause count as one. */
  synchronized void backOff(Duration longest) {
    if (!isPaused()) {
      Duration next = backOff.isZero() ? MIN_BACKOFF : backOff.multipliedBy(2);
      backOff = next.compareTo(longest) < 0 ? next : longest;
      pause(backOff);
    }
  }

  synchronized void pause(Duration time) {
    pausedUntil = System.nanoTime() + time.toNanos();
    failed();
    prefetchBuffer.releaseAll();
  }

  /** Lets the next back-off begin with the shortest pause. */
  synchronized void succeeded() {
    backOff = Duration.ZERO;
    postponed = 0;
  }

  synchronized void endPause() {
    succeeded();
    pause(Duration.ZERO);
    notifyAll();
  }

  synchronized void stop() {
    stopped = true;
    prefetchBuffer.releaseAll();
    notifyAll();
  }

  /** Waits until no slot is in use. Returns false if the time is over. */
  synchronized boolean awaitIdle(Duration limit) throws InterruptedException {
    long end = System.nanoTime() + limit.toNanos();
    while (inUse > 0 && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
    return inUse == 0;
  }

  /** Returns how many messages to lease in advance now. It waits until a receive is worth it. */
  synchronized int refill() {
    int target =
        all == 1 ? prefetchBuffer.target(MIN_DELIVERIES_OF_ONE_SLOT) : prefetchBuffer.target();
    return prefetchBuffer.size() <= target / 4 && prefetchedBytes < MAX_PREFETCH_BYTES
        ? target - prefetchBuffer.size()
        : 0;
  }

  private Delivery count(Delivery reserved, long sign) {
    prefetchedBytes += sign * reserved.message().length;
    return reserved;
  }

  private boolean isPaused() {
    return pausedUntil - System.nanoTime() > 0;
  }
}

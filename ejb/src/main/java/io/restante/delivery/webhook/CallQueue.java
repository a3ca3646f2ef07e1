package io.restante.delivery.webhook;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;

/**
 * The mailboxes of one class that wait in a lane, and the times at which the postponed events of
 * this class return. Times are those of a {@link io.restante.platform.time.Ticker}. The caller
 * holds a lock.
 */
final class CallQueue {
  /** A lane holds the calls that its host answers in this time. */
  static final long MAX_WAIT_NANOS = Duration.ofSeconds(10).toNanos();

  static final long SHORT_GAP_NANOS = Duration.ofMillis(20).toNanos();

  /**
   * The rate of a host is trusted for this time. Events beyond it return after {@link
   * #SHORT_GAP_NANOS} each, so that a host that has recovered does not wait for hours.
   */
  private static final long FORECAST_NANOS = Duration.ofMinutes(1).toNanos();

  private final Deque<Long> mailboxes = new ArrayDeque<>();

  /** When the queue was last empty. */
  private long busySince;

  /** When the last postponed event returns. */
  private long lastReturn;

  CallQueue(long now) {
    lastReturn = now;
  }

  void add(long mailboxId, long now) {
    if (mailboxes.isEmpty()) {
      busySince = now;
    }
    mailboxes.add(mailboxId);
  }

  long removeFirst() {
    return mailboxes.removeFirst();
  }

  void remove(long mailboxId) {
    mailboxes.remove(mailboxId);
  }

  /** Removes the mailboxes beyond a number, and returns them in their order. */
  Collection<Long> removeBeyond(int capacity) {
    Deque<Long> surplus = new ArrayDeque<>();
    while (mailboxes.size() > capacity) {
      surplus.addFirst(mailboxes.removeLast());
    }
    return surplus;
  }

  int size() {
    return mailboxes.size();
  }

  boolean isEmpty() {
    return mailboxes.isEmpty();
  }

  /** Returns true if the queue has not been empty for {@link #MAX_WAIT_NANOS}. */
  boolean isBehind(long now) {
    return !mailboxes.isEmpty() && now - busySince >= MAX_WAIT_NANOS;
  }

  boolean hasPostponed(long now) {
    return lastReturn > now;
  }

  /** Returns when the next postponed event returns: one gap after the last one. */
  long nextReturn(long now, long earliest, long gap) {
    lastReturn =
        Math.max(lastReturn, earliest)
            + (lastReturn - now < FORECAST_NANOS ? gap : Math.min(gap, SHORT_GAP_NANOS));
    return lastReturn;
  }
}

package io.restante.queue.service;

import io.restante.queue.store.MessageTimer;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers for each queue the last timer that this node has read while the clocks differ. Due
 * timers are not deleted then, because expiry needs them later. Without a bookmark, they would hide
 * the timers of leases behind them.
 */
final class TimerBookmarks {
  private final Map<Long, MessageTimer> last = new ConcurrentHashMap<>();

  /** Returns the timer after which the search continues. A clock that is set back starts anew. */
  MessageTimer of(long queueId, Instant now) {
    MessageTimer timer = last.get(queueId);
    return timer == null || timer.dueAt().isAfter(now)
        ? new MessageTimer(queueId, Instant.EPOCH, 0, 0)
        : timer;
  }

  void set(MessageTimer timer) {
    last.put(timer.queueId(), timer);
  }

  void clear() {
    if (!last.isEmpty()) {
      last.clear();
    }
  }
}

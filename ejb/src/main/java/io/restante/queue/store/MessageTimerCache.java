package io.restante.queue.store;

import java.util.ArrayList;
import java.util.List;

/**
 * Caches the timers of a queue, as long as it has few and this node has added all of them. A timer
 * outlives the lease for which it was added. With this list, the transaction that empties the queue
 * can delete its timers, which saves the transaction that would find them void.
 */
public final class MessageTimerCache {
  private static final int MAX_TIMERS = 4;

  /** May include timers that are deleted. Null if the queue can have others. */
  private List<MessageTimer> all;

  /** Notes that the queue has no timer. */
  public void clear() {
    all = new ArrayList<>();
  }

  public void forget() {
    all = null;
  }

  /** Returns true if the queue has no other timers than those of {@link #takeAll}. */
  public boolean areComplete() {
    return all != null;
  }

  void add(MessageTimer timer) {
    if (all == null || all.size() == MAX_TIMERS) {
      forget();
    } else {
      all.add(timer);
    }
  }

  List<MessageTimer> takeAll() {
    List<MessageTimer> taken = all;
    clear();
    return taken;
  }
}

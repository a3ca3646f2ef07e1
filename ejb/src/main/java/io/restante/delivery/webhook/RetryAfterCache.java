package io.restante.delivery.webhook;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers on this node until when each receiver wants no call, by its {@code Retry-After}.
 *
 * @param <V> the version of a receiver's settings. A wait holds only for the version that got it.
 */
public final class RetryAfterCache<V> {
  private static final int MAX_RECEIVERS = 10_000;

  /** In the order of the answers. */
  private final Map<Long, Wait<V>> byReceiver = new LinkedHashMap<>();

  private record Wait<V>(V version, Instant until) {}

  public synchronized void add(long receiver, V version, Instant until) {
    byReceiver.remove(receiver);
    byReceiver.put(receiver, new Wait<>(version, until));
    if (byReceiver.size() > MAX_RECEIVERS) {
      byReceiver.remove(byReceiver.keySet().iterator().next());
    }
  }

  /** Returns the end of the wait, or nothing if the receiver may be called. */
  public synchronized Optional<Instant> until(long receiver, V version, Instant now) {
    return Optional.ofNullable(
            byReceiver.computeIfPresent(
                receiver,
                (id, wait) ->
                    wait.version().equals(version) && wait.until().isAfter(now) ? wait : null))
        .map(Wait::until);
  }
}

package io.restante.topic.store;

import io.restante.topic.TopicSettings;

/** The number and the size of the removed events that a topic keeps as the latest of their keys. */
public record LatestEventTotals(long events, long bytes) {

  public static final LatestEventTotals NONE = new LatestEventTotals(0, 0);

  /** Replaces the event of a key. Each size is 0 if the key has no event: no event is empty. */
  public LatestEventTotals replace(int oldBytes, int newBytes) {
    return new LatestEventTotals(
        events - Integer.signum(oldBytes) + Integer.signum(newBytes), bytes - oldBytes + newBytes);
  }

  /**
   * Returns true if the totals are within the limits. Above a limit that was lowered, they must not
   * grow.
   */
  public boolean fit(TopicSettings settings, LatestEventTotals before) {
    return events <= Math.max(settings.maxEvents(), before.events)
        && bytes <= Math.max(settings.maxBytes(), before.bytes);
  }
}

package io.restante.queue.administration;

import io.restante.queue.message.QueueMessage;
import java.time.Instant;

/**
 * The messages that a purge may cancel.
 *
 * <p>A message up to {@code through} may have been leased or parked when the caller looked, and
 * wait again now. A redrive gives it a place behind {@code through}. The end of a lease leaves no
 * such trace, so only the caller's count can show that no message has returned.
 *
 * @param before the latest time at which they were sent
 * @param through their highest sequence, or null for any. The messages of the intake have no
 *     sequence yet, so they stay unless it is null
 * @param max the number of waiting messages that the caller has seen, or null
 */
public record PurgeLimit(Instant before, Long through, Long max) {

  boolean includes(long sequence) {
    return through == null || sequence <= through;
  }

  /**
   * Returns true if the caller may not have counted a message that waits now.
   *
   * @param isCountValid whether no more messages wait than the caller has seen
   */
  boolean mayBeUnseen(QueueMessage message, boolean isCountValid) {
    return through != null
        && ((message.generation() > 1 && message.place() > through)
            || (message.fence() > 0 && !isCountValid));
  }

  boolean allowsMoreThan(long purged) {
    return max == null || purged < max;
  }
}

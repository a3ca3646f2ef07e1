package io.restante.queue.administration;

import java.time.Instant;

/**
 * The newest messages that a purge cancels.
 *
 * @param before the latest time at which they were sent
 * @param through their highest sequence, or null for any. The messages of the intake have no
 *     sequence yet, so they stay unless it is null
 */
public record PurgeLimit(Instant before, Long through) {

  boolean includes(long sequence) {
    return through == null || sequence <= through;
  }
}

package io.restante.web.queue.administration;

import io.restante.error.ValidationFailedException;
import io.restante.queue.administration.PurgeLimit;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The messages to purge.
 *
 * @param before messages that were sent at this time or earlier are cancelled
 * @param through the highest sequence that is cancelled
 * @param max the number of waiting messages that the caller has seen
 */
@Schema(name = "QueuePurgeRequest")
public record PurgeRequest(Instant before, Long through, Long max) {
  PurgeLimit toLimit() {
    if (before == null && through == null) {
      throw new ValidationFailedException("before", "is required if through is absent");
    }
    if (through != null && through < 0) {
      throw new ValidationFailedException("through", "must not be negative");
    }
    if (max != null && (max < 0 || through == null)) {
      throw new ValidationFailedException("max", "must not be negative, and needs through");
    }
    return new PurgeLimit(before, through, max);
  }
}

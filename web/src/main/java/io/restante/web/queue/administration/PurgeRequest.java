package io.restante.web.queue.administration;

import io.restante.error.ValidationFailedException;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The messages to purge.
 *
 * @param before messages that were sent at this time or earlier are cancelled
 */
@Schema(name = "QueuePurgeRequest")
public record PurgeRequest(Instant before) {
  Instant cut() {
    if (before == null) {
      throw new ValidationFailedException("before", "is required");
    }
    return before;
  }
}

package io.restante.web.queue.administration;

import io.restante.error.ValidationFailedException;
import io.restante.queue.message.MessageVersion;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The version of a message that the caller has seen. If the message has changed since, the request
 * is refused.
 *
 * @param notBefore only for a redrive: the message is not delivered before this time
 */
@Schema(name = "RedriveMessageRequest")
public record MessageActRequest(
    Long expectedStateVersion, Integer expectedGeneration, Instant notBefore) {
  MessageVersion expected() {
    if (expectedStateVersion == null || expectedStateVersion <= 0) {
      throw new ValidationFailedException("expectedStateVersion", "must be above 0");
    }
    if (expectedGeneration == null || expectedGeneration <= 0) {
      throw new ValidationFailedException("expectedGeneration", "must be above 0");
    }
    return new MessageVersion(expectedStateVersion, expectedGeneration);
  }

  MessageVersion expectedWithoutTime() {
    if (notBefore != null) {
      throw new ValidationFailedException(
          "notBefore", "must be absent unless a message is redriven");
    }
    return expected();
  }
}

package io.restante.web.queue.administration;

import io.restante.error.ValidationFailedException;
import io.restante.queue.QueueAddress;
import io.restante.queue.message.MessageVersion;
import io.restante.queue.service.MessageChange;
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The version of a message that the caller has seen. If the message has changed since, the request
 * is refused.
 *
 * @param notBefore only for a redrive: the message is not delivered before this time
 * @param to only for a redrive: the queue to which the message moves
 * @param toSource only for a redrive: true to return a copy to the queue that it came from
 */
@Schema(name = "RedriveMessageRequest")
public record MessageActRequest(
    Long expectedStateVersion,
    Integer expectedGeneration,
    Instant notBefore,
    String to,
    Boolean toSource) {

  boolean returnsToSource() {
    return toSource != null && toSource;
  }

  /** Returns the change of a message. */
  public MessageChange toChange(QueueAddress queue, String messageId, MessageChange.Action action) {
    if (action != MessageChange.Action.REDRIVE && (notBefore != null || to != null)) {
      throw new ValidationFailedException(
          notBefore == null ? "to" : "notBefore", "must be absent unless a message is redriven");
    }
    if (returnsToSource() && (action != MessageChange.Action.REDRIVE || to != null)) {
      throw new ValidationFailedException("toSource", "is only for a redrive without to");
    }
    return new MessageChange(queue, messageId, action, expected(), notBefore);
  }

  private MessageVersion expected() {
    if (expectedStateVersion == null || expectedStateVersion <= 0) {
      throw new ValidationFailedException("expectedStateVersion", "must be above 0");
    }
    if (expectedGeneration == null || expectedGeneration <= 0) {
      throw new ValidationFailedException("expectedGeneration", "must be above 0");
    }
    return new MessageVersion(expectedStateVersion, expectedGeneration);
  }
}

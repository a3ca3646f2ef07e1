package io.restante.web.queue;

import io.restante.error.ValidationFailedException;
import io.restante.queue.MessageOrigin;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Subqueue;
import io.restante.web.json.RawJson;
import java.time.Instant;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A message to send.
 *
 * @param queue only in a batch. Otherwise the path names the queue
 * @param payload any JSON value, or a string if there is a content type
 * @param origin only for forwards
 */
@Schema(name = "SendItem")
public record EnqueueRequest(
    String queue,
    String messageId,
    @Schema(implementation = Object.class) RawJson payload,
    String contentType,
    Map<String, String> headers,
    String orderingKey,
    Integer priority,
    String fairnessKey,
    String replaceKey,
    Instant notBefore,
    Instant expiresAt,
    ForwardOrigin origin) {
  public EnqueueRequest {
    payload = RawJson.withStandardBase64(contentType, payload);
  }

  /** The identity of a message in its source queue, and how often it was forwarded. */
  public record ForwardOrigin(String id, Integer hops) {
    MessageOrigin toOrigin() {
      return new MessageOrigin(id, hops == null ? 0 : hops);
    }
  }

  /** Refuses a queue in the body. It could only contradict the path. */
  static void requireNoQueue(EnqueueRequest request) {
    if (request.queue() != null) {
      throw new ValidationFailedException("queue", "is not a known field");
    }
  }

  OutgoingMessage toMessage(QueueAddress address) {
    return new OutgoingMessage(
        address,
        messageId,
        payload == null ? null : payload.text(),
        headers,
        orderingKey,
        notBefore,
        expiresAt,
        origin == null ? null : origin.toOrigin(),
        contentType,
        null,
        Subqueue.of(priority, fairnessKey),
        replaceKey);
  }
}

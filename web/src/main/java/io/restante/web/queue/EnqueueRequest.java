package io.restante.web.queue;

import io.restante.content.Base64Text;
import io.restante.engine.body.AmqpBodies;
import io.restante.engine.body.AmqpMessage;
import io.restante.engine.body.MessageBody;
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
 * @param amqp only for forwards: the sections of an AMQP message in base64, as the whole content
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
    ForwardOrigin origin,
    String amqp) {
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
    MessageBody content = content();
    return new OutgoingMessage(
        address,
        messageId,
        content.payload(),
        content.headers(),
        orderingKey,
        notBefore,
        expiresAt,
        origin == null ? null : origin.toOrigin(),
        content.contentType(),
        content.amqp(),
        Subqueue.of(priority, fairnessKey),
        replaceKey);
  }

  /** Reads all content from an encoding, so that protected parts cannot hide behind a payload. */
  private MessageBody content() {
    String json = payload == null ? null : payload.text();
    if (amqp == null) {
      return new MessageBody(json, headers, contentType, null);
    }
    if (origin == null || !"null".equals(json) || headers != null || contentType != null) {
      throw new ValidationFailedException(
          "amqp", "needs an origin and the payload null, and excludes headers and contentType");
    }
    byte[] sections =
        Base64Text.decode(amqp)
            .orElseThrow(() -> new ValidationFailedException("amqp", "must be base64"));
    return AmqpBodies.content(AmqpMessage.readSent(sections));
  }
}

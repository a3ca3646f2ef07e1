package io.restante.engine.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.content.AmqpForm;
import io.restante.queue.VerifiedSender;
import java.nio.ByteBuffer;
import java.util.Map;

/**
 * The content of a message without its payload, which costs much more to read.
 *
 * @param amqp the sections before the body, if an AMQP client has sent the message; or null
 * @param headers those of any other message
 * @param verifiedSender null if the message has none
 */
public record MessageHead(
    AmqpMessage amqp, Map<String, String> headers, VerifiedSender verifiedSender) {
  /** The header that has the subject of an AMQP message. */
  public static final String SUBJECT = "amqp.subject";

  /** The header that has the correlation id of an AMQP message. */
  public static final String CORRELATION_ID = "amqp.correlation-id";

  /** Returns the head of an event. The form is null unless an AMQP client has sent it. */
  public static MessageHead of(Map<String, String> headers, AmqpForm form) {
    return new MessageHead(read(form), headers, null);
  }

  /** Returns the head of a message. */
  public static MessageHead of(MessageBody body) {
    return new MessageHead(read(body.amqp()), body.headers(), body.verifiedSender());
  }

  /** Reads the head of a decrypted body, which begins at an index. */
  public static MessageHead ofBytes(byte[] bytes, int start) {
    StoredSender stored = StoredSender.read(bytes, start);
    int first = ByteBuffer.wrap(bytes).getInt(stored.end());
    int rest = stored.end() + Integer.BYTES;
    if (first != MessageBody.AMQP) {
      return new MessageHead(
          null,
          first == 0 ? Map.of() : MessageBody.headersOf(new String(bytes, rest, first, UTF_8)),
          stored.sender());
    }
    AmqpMessage message = AmqpMessage.readUpToBody(bytes, rest);
    // See AmqpBodies.ofStored.
    return message.hasDeliveryAnnotations()
        ? new MessageHead(null, AmqpHeaders.of(message), stored.sender())
        : new MessageHead(message, Map.of(), stored.sender());
  }

  private static AmqpMessage read(AmqpForm form) {
    return form == null ? null : AmqpMessage.readUpToBody(form.bytes(), 0);
  }
}

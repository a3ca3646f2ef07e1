package io.restante.engine.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.content.AmqpForm;
import java.nio.ByteBuffer;
import java.util.Map;

/**
 * The content of a message without its payload, which costs much more to read.
 *
 * @param amqp the sections before the body, if an AMQP client has sent the message; or null
 * @param headers those of any other message
 */
public record MessageHead(AmqpMessage amqp, Map<String, String> headers) {
  /** The header that has the subject of an AMQP message. */
  public static final String SUBJECT = "amqp.subject";

  /** The header that has the correlation id of an AMQP message. */
  public static final String CORRELATION_ID = "amqp.correlation-id";

  /** Returns the head of content. The form is null unless an AMQP client has sent it. */
  public static MessageHead of(Map<String, String> headers, AmqpForm form) {
    return new MessageHead(
        form == null ? null : AmqpMessage.readUpToBody(form.bytes(), 0), headers);
  }

  /** Reads the head of {@link MessageBody#bytes}, which begin at an index. */
  public static MessageHead ofBytes(byte[] bytes, int start) {
    int first = ByteBuffer.wrap(bytes).getInt(start);
    int rest = start + Integer.BYTES;
    if (first != MessageBody.AMQP) {
      return new MessageHead(
          null,
          first == 0 ? Map.of() : MessageBody.headersOf(new String(bytes, rest, first, UTF_8)));
    }
    AmqpMessage message = AmqpMessage.readUpToBody(bytes, rest);
    // See AmqpBodies.ofStored.
    return message.hasDeliveryAnnotations()
        ? new MessageHead(null, AmqpHeaders.of(message))
        : new MessageHead(message, Map.of());
  }
}

package io.restante.topic.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.engine.body.AmqpBodies;
import io.restante.engine.body.AmqpMessage;
import io.restante.engine.body.MessageBody;
import io.restante.engine.body.MessageHead;
import io.restante.identifier.Ids;
import io.restante.topic.EventDetails;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.apache.qpid.proton.amqp.messaging.Properties;

/**
 * The encrypted part of an event. As bytes, it is the length of the details, the details as lines,
 * and the {@link MessageBody}.
 *
 * <p>The original form follows the four lines of the details, where earlier builds ignore it. The
 * length has two bytes. If these are too few, they are -1, and four more follow.
 *
 * @param originalForm see {@link OutgoingEvent#originalForm()}
 */
public record EventContent(EventDetails details, MessageBody message, String originalForm) {
  private static final String DEFAULT_TYPE = "message";
  private static final String SEPARATOR = "\n";
  private static final int DETAIL_LINES = 4;
  private static final short LONG_LENGTH = -1;

  static EventContent of(OutgoingEvent event) {
    return new EventContent(event.details(), message(event), event.originalForm());
  }

  public static MessageBody message(OutgoingEvent event) {
    return new MessageBody(event.payload(), event.headers(), event.contentType(), event.amqp());
  }

  static MessageHead headOf(byte[] bytes) {
    ByteBuffer content = ByteBuffer.wrap(bytes);
    int length = lengthOfLines(content);
    return MessageHead.ofBytes(bytes, content.position() + length);
  }

  private static int lengthOfLines(ByteBuffer content) {
    int length = content.getShort();
    return length == LONG_LENGTH ? content.getInt() : length;
  }

  static EventContent ofBytes(byte[] bytes) {
    ByteBuffer content = ByteBuffer.wrap(bytes);
    int length = lengthOfLines(content);
    MessageBody message =
        MessageBody.ofBytes(Arrays.copyOfRange(bytes, content.position() + length, bytes.length));
    if (length == 0) {
      return new EventContent(EventDetails.NONE, message, null);
    }
    String[] parts =
        new String(bytes, content.position(), length, UTF_8).split(SEPARATOR, DETAIL_LINES + 1);
    return new EventContent(
        new EventDetails(
            Integer.parseInt(parts[0]),
            parts[1].isEmpty() ? null : Instant.parse(parts[1]),
            parts[2].isEmpty() ? null : parts[2],
            parts[3].isEmpty() ? null : parts[3]),
        message,
        parts.length > DETAIL_LINES ? parts[DETAIL_LINES] : null);
  }

  /**
   * Returns the bytes.
   *
   * @param body the bytes of the message, which the caller has already
   */
  byte[] bytes(byte[] body) {
    byte[] lines = lines();
    boolean isLong = lines.length > Short.MAX_VALUE;
    ByteBuffer bytes =
        ByteBuffer.allocate(
            Short.BYTES + (isLong ? Integer.BYTES : 0) + lines.length + body.length);
    if (isLong) {
      bytes.putShort(LONG_LENGTH).putInt(lines.length);
    } else {
      bytes.putShort((short) lines.length);
    }
    return bytes.put(lines).put(body).array();
  }

  /** Returns the bytes that the hash covers, or nothing if these are all bytes. */
  Optional<byte[]> compared() {
    return message
        .compared()
        .or(() -> Optional.ofNullable(originalForm).map(form -> message.bytes()))
        .map(new EventContent(details, message, null)::bytes);
  }

  /** Returns the details and the original form as text. No id contains the separator. */
  private byte[] lines() {
    if (details.equals(EventDetails.NONE) && originalForm == null) {
      return new byte[0];
    }
    String text =
        String.join(
            SEPARATOR,
            Integer.toString(details.schemaVersion()),
            Objects.toString(details.occurredAt(), ""),
            Objects.toString(details.correlationId(), ""),
            Objects.toString(details.causationId(), ""));
    return (originalForm == null ? text : text + SEPARATOR + originalForm).getBytes(UTF_8);
  }

  /** Returns the event for a message that an AMQP client has sent. */
  public static OutgoingEvent ofAmqp(TopicAddress topic, String id, AmqpMessage sent) {
    MessageBody content = AmqpBodies.content(sent);
    Properties properties = sent.properties();
    return new OutgoingEvent(
        topic,
        id,
        Ids.isValid(properties.getSubject()) ? properties.getSubject() : DEFAULT_TYPE,
        sent.groupKey(),
        content.payload(),
        content.headers(),
        EventDetails.NONE,
        OutgoingEvent.Expected.ANYTHING,
        null,
        content.contentType(),
        content.amqp());
  }
}

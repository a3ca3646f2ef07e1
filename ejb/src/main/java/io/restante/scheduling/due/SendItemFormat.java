package io.restante.scheduling.due;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.due.SendItem;
import io.restante.engine.body.MessageBody;
import io.restante.queue.Subqueue;
import io.restante.topic.EventDetails;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stored form of a {@link SendItem}, before its encryption: the length of a text, the text with
 * one field in each line, and the body. No valid field is empty or has a line break.
 */
public final class SendItemFormat {
  private SendItemFormat() {}

  /** Returns the bytes of an item that {@link TargetCheck} has accepted. */
  public static byte[] write(SendItem item) {
    if (item instanceof SendItem.ToQueue message) {
      return bytes(
          body(message),
          "queue",
          message.queue(),
          message.orderingKey(),
          message.subqueue().priorityUnlessPlain(),
          message.subqueue().fairnessKey());
    }
    if (item instanceof SendItem.ToMailbox envelope) {
      Object[] fields = {
        "mailbox",
        envelope.mailbox(),
        envelope.protocolVersion(),
        envelope.contentType(),
        envelope.ttlSeconds(),
        envelope.acknowledgeTo(),
        envelope.wake()
      };
      // Without the last field, an item has the bytes and the digest of earlier releases.
      return bytes(
          envelope.body(),
          envelope.wake() == null ? Arrays.copyOf(fields, fields.length - 1) : fields);
    }
    SendItem.ToTopic event = (SendItem.ToTopic) item;
    return bytes(
        new MessageBody(event.payload(), event.headers(), event.contentType(), null).bytes(),
        "topic",
        event.topic(),
        event.type(),
        event.key(),
        event.details().schemaVersion(),
        event.details().correlationId(),
        event.details().causationId());
  }

  /**
   * Returns the bytes that builds before migration 023 wrote for the same item. They differ for a
   * plain message, which lacked the two empty lines of its subqueue.
   */
  public static byte[] beforeSubqueues(byte[] bytes) {
    return read(bytes) instanceof SendItem.ToQueue message && message.subqueue().isPlain()
        ? bytes(body(message), "queue", message.queue(), message.orderingKey())
        : bytes;
  }

  private static byte[] body(SendItem.ToQueue message) {
    return new MessageBody(message.payload(), message.headers(), message.contentType(), null)
        .bytes();
  }

  public static SendItem read(byte[] bytes) {
    int length = ByteBuffer.wrap(bytes).getShort();
    Iterator<String> fields =
        Stream.of(new String(bytes, Short.BYTES, length, UTF_8).split("\n", -1))
            .map(field -> field.isEmpty() ? null : field)
            .iterator();
    byte[] body = Arrays.copyOfRange(bytes, Short.BYTES + length, bytes.length);
    String kind = fields.next();
    String name = fields.next();
    if (kind.equals("mailbox")) {
      return new SendItem.ToMailbox(
          name,
          body,
          Integer.parseInt(fields.next()),
          fields.next(),
          Optional.ofNullable(fields.next()).map(Long::valueOf).orElse(null),
          fields.next(),
          !fields.hasNext() || Boolean.parseBoolean(fields.next()));
    }
    MessageBody message = MessageBody.ofBytes(body);
    return kind.equals("queue")
        ? new SendItem.ToQueue(
            name,
            message.payload(),
            message.headers(),
            fields.next(),
            message.contentType(),
            subqueue(fields))
        : new SendItem.ToTopic(
            name,
            fields.next(),
            fields.next(),
            message.payload(),
            message.headers(),
            new EventDetails(Integer.parseInt(fields.next()), null, fields.next(), fields.next()),
            message.contentType());
  }

  /** Items of builds before migration 023 lack the two fields. Such builds ignore them. */
  private static Subqueue subqueue(Iterator<String> fields) {
    return fields.hasNext()
        ? Subqueue.of(
            Optional.ofNullable(fields.next()).map(Integer::valueOf).orElse(null), fields.next())
        : Subqueue.PLAIN;
  }

  private static byte[] bytes(byte[] body, Object... fields) {
    byte[] text =
        Stream.of(fields)
            .map(field -> Objects.toString(field, ""))
            .collect(Collectors.joining("\n"))
            .getBytes(UTF_8);
    return ByteBuffer.allocate(Short.BYTES + text.length + body.length)
        .putShort((short) text.length)
        .put(text)
        .put(body)
        .array();
  }
}

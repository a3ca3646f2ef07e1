package io.restante.protocol.resource;

import io.restante.engine.body.AmqpBodies;
import io.restante.engine.body.AmqpMessage;
import io.restante.engine.body.MessageBody;
import io.restante.engine.body.VerifiedProperties;
import io.restante.queue.Subqueue;
import io.restante.topic.PublishedEvent;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedByte;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.messaging.Header;
import org.apache.qpid.proton.amqp.messaging.Properties;

/**
 * A message that is encoded in AMQP for its delivery to a consumer.
 *
 * @param id identifies it in its source
 * @param token settles it
 * @param position its place in a topic or mailbox, or 0
 * @param expiresAt null if it does not expire
 * @param redrive identifies its last redrive in its source, or null if it had none
 * @param sections the encoded message
 */
public record OutboundDelivery(
    String id,
    String token,
    long position,
    int attempt,
    Instant expiresAt,
    String redrive,
    ByteBuffer sections) {

  boolean isExpired(Instant now) {
    return expiresAt != null && !expiresAt.isAfter(now);
  }

  /** Collects the facts of a delivery, and encodes it. */
  @SuppressWarnings("JavaUtilDate") // The encoder's type for times.
  static final class Builder {
    private static final long MAX_TTL_MILLIS = 0xffff_ffffL;

    private final String id;
    private final Properties properties = new Properties();
    private final Map<Symbol, Object> annotations = new LinkedHashMap<>();
    private boolean hasOwnHeader;
    private int attempt = 1;
    private int priority = Subqueue.DEFAULT_PRIORITY;
    private Instant expiresAt;
    private UnsignedInteger ttl;
    private String redrive;

    Builder(String id, Instant createdAt) {
      this.id = id;
      properties.setMessageId(id);
      properties.setCreationTime(Date.from(createdAt));
      annotate("message-id", id);
    }

    /** Returns the properties. A message from an AMQP client keeps its own instead. */
    Properties properties() {
      return properties;
    }

    /** Adds an annotation, unless its value is null. */
    Builder annotate(String name, Object value) {
      if (value != null) {
        annotations.put(Symbol.valueOf(AmqpMessage.OWN_ANNOTATIONS + name), value);
      }
      return this;
    }

    Builder attempt(int number) {
      attempt = number;
      return this;
    }

    Builder leased(int number, long fence) {
      return attempt(number).annotate("fence", fence);
    }

    Builder redrive(String identity) {
      redrive = identity;
      return this;
    }

    /** Sets the priority. A message from an AMQP client keeps its own instead. */
    Builder priority(int value) {
      priority = value;
      return this;
    }

    /** Sets the time to live, unless the time is null. */
    Builder expires(Instant time, Instant now) {
      if (time != null) {
        expiresAt = time;
        properties.setAbsoluteExpiryTime(Date.from(time));
        long rest = Math.max(1, Duration.between(now, time).toMillis());
        ttl = rest > MAX_TTL_MILLIS ? null : UnsignedInteger.valueOf(rest);
      }
      return this;
    }

    OutboundDelivery build(MessageBody content, String token, long position) {
      hasOwnHeader = content.amqp() != null;
      Map<?, ?> sent =
          content.amqp() == null
              ? content.headers()
              : AmqpMessage.readUpToBody(content.amqp()).applicationProperties();
      for (SenderProperty property : SenderProperty.values()) {
        annotate(property.annotation(), property.shownIn(sent));
      }
      MessageBody shown = VerifiedProperties.apply(content, sent);
      return build(AmqpBodies.sections(shown, properties), token, position);
    }

    /** Encodes sections as they are, so they must have no properties that a producer has set. */
    OutboundDelivery build(byte[] sections, String token, long position) {
      byte[] message = AmqpMessage.forReceiver(sections, this::complete, annotations);
      return new OutboundDelivery(
          id, token, position, attempt, expiresAt, redrive, ByteBuffer.wrap(message));
    }

    private void complete(Header header) {
      header.setDeliveryCount(UnsignedInteger.valueOf(attempt - 1));
      if (!hasOwnHeader) {
        header.setDurable(true);
        header.setPriority(
            priority == Subqueue.DEFAULT_PRIORITY ? null : UnsignedByte.valueOf((byte) priority));
      }
      header.setFirstAcquirer(null);
      header.setTtl(ttl);
    }
  }

  /** The time to live of an event from an AMQP client counts from its publish. */
  static Builder of(PublishedEvent event, Instant now) {
    Builder message = new Builder(event.eventId(), event.publishedAt());
    message.properties().setSubject(event.type());
    message.properties().setGroupId(event.key());
    return message
        .expires(
            event.amqp() == null
                ? null
                : AmqpMessage.readHead(event.amqp()).expiresAt(event.publishedAt()),
            now)
        .annotate("position", event.position())
        .annotate("redacted", event.redacted() == null ? null : true);
  }

  static MessageBody content(PublishedEvent event) {
    return new MessageBody(event.payload(), event.headers(), event.contentType(), event.amqp());
  }
}

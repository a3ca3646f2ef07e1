package io.restante.queue;

import io.restante.content.AmqpForm;
import io.restante.content.Payloads;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Headers;
import io.restante.identifier.Ids;
import io.restante.identifier.Times;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;

/**
 * A message to send.
 *
 * @param queue the queue
 * @param messageId the id of the message, an identifier. The queue stores one message for each id.
 *     It forgets the id some time after the message is finished, by default after 30 days
 * @param payload a JSON value, as text. It is stored encrypted. The body consists of the payload,
 *     the headers as JSON, and 4 bytes. The queue limits its size: see {@link
 *     QueuePolicy#payloadLimitBytes()}
 * @param headers up to 32 headers, or null for none. Names are identifiers, and values have up to
 *     1,024 characters. They are stored with the payload
 * @param orderingKey an identifier. Required if the queue has {@link QueueOrdering#STRICT_PER_KEY},
 *     optional if it also has {@link QueuePolicy#messageGroups()}, and otherwise null
 * @param notBefore the time before which the message is not delivered, or null. Cut to
 *     milliseconds, in the years 0 to 9999
 * @param expiresAt the time from which on the message is not delivered, or null. It must be in the
 *     future and after {@code notBefore}. Cut to milliseconds, in the years 0 to 9999
 * @param origin null, unless a forward sends the message
 * @param contentType null if the payload is any JSON value. Otherwise a media type: see {@link
 *     Payloads}
 * @param amqp null, unless an AMQP client has sent it
 * @param subqueue the priority and the fairness key. Null for {@link Subqueue#PLAIN}
 * @param replaceKey an identifier, or null. The message replaces the ready or scheduled message
 *     with this key, if the same principal has sent it or the sender has {@code queue:cancel}. The
 *     key is stored unencrypted
 */
public record OutgoingMessage(
    QueueAddress queue,
    String messageId,
    String payload,
    Map<String, String> headers,
    String orderingKey,
    Instant notBefore,
    Instant expiresAt,
    MessageOrigin origin,
    String contentType,
    AmqpForm amqp,
    Subqueue subqueue,
    String replaceKey) {
  /**
   * @throws ValidationFailedException if a field is absent or out of bounds
   */
  public OutgoingMessage {
    Objects.requireNonNull(queue);
    Ids.require("messageId", messageId);
    if (payload == null) {
      throw new ValidationFailedException("payload", "is required");
    }
    contentType = Payloads.requireType(contentType);
    headers = Headers.require(headers);
    if (orderingKey != null) {
      Ids.require("orderingKey", orderingKey);
    }
    if (replaceKey != null) {
      Ids.require("replaceKey", replaceKey);
    }
    notBefore = Times.require("notBefore", notBefore);
    expiresAt = Times.require("expiresAt", expiresAt);
    subqueue = Objects.requireNonNullElse(subqueue, Subqueue.PLAIN);
  }

  /** Returns a message with only an id and a JSON payload. */
  public static OutgoingMessage of(QueueAddress queue, String messageId, String payload) {
    return builder(queue, messageId, payload).build();
  }

  /** Returns a message with an id and a text, whose type is for example {@code text/xml}. */
  public static OutgoingMessage ofText(
      QueueAddress queue, String messageId, String contentType, String text) {
    return of(queue, messageId, Payloads.ofText(contentType, text)).withContentType(contentType);
  }

  /** Returns a message with an id and bytes, whose type is for example {@code application/pdf}. */
  public static OutgoingMessage ofBytes(
      QueueAddress queue, String messageId, String contentType, byte[] bytes) {
    return of(queue, messageId, Payloads.ofBytes(contentType, bytes)).withContentType(contentType);
  }

  /** Returns this message with a content type. The payload must have the form for this type. */
  public OutgoingMessage withContentType(String contentType) {
    return toBuilder().contentType(contentType).amqp(null).build();
  }

  /** Returns this message with other headers. */
  public OutgoingMessage withHeaders(Map<String, String> headers) {
    return toBuilder().headers(headers).amqp(null).build();
  }

  /** Returns this message with an ordering key. */
  public OutgoingMessage withOrderingKey(String orderingKey) {
    return toBuilder().orderingKey(orderingKey).build();
  }

  /** Returns this message with a time before which it is not delivered. */
  public OutgoingMessage withNotBefore(Instant notBefore) {
    return toBuilder().notBefore(notBefore).build();
  }

  /** Returns this message with a time at which it expires. */
  public OutgoingMessage withExpiresAt(Instant expiresAt) {
    return toBuilder().expiresAt(expiresAt).build();
  }

  /** Returns this message with a priority from 0 to 9. The most urgent is 9, and the default 4. */
  public OutgoingMessage withPriority(int priority) {
    return toBuilder().subqueue(new Subqueue(priority, subqueue.fairnessKey())).build();
  }

  /** Returns this message with a fairness key, such as the name of a tenant. Keys take turns. */
  public OutgoingMessage withFairnessKey(String fairnessKey) {
    return toBuilder().subqueue(new Subqueue(subqueue.priority(), fairnessKey)).build();
  }

  /** Returns this message with a key by which it replaces a message that still waits. */
  public OutgoingMessage withReplaceKey(String replaceKey) {
    return toBuilder().replaceKey(replaceKey).build();
  }

  /** Returns a builder of a message with these required components. */
  public static Builder builder(QueueAddress queue, String messageId, String payload) {
    return new Builder(queue, messageId, payload);
  }

  /** Returns a builder with the values of this message. */
  public Builder toBuilder() {
    return builder(queue, messageId, payload)
        .headers(headers)
        .orderingKey(orderingKey)
        .notBefore(notBefore)
        .expiresAt(expiresAt)
        .origin(origin)
        .contentType(contentType)
        .amqp(amqp)
        .subqueue(subqueue)
        .replaceKey(replaceKey);
  }

  /** Collects the components of a message. {@link OutgoingMessage} describes each of them. */
  public static final class Builder {
    private final QueueAddress queue;
    private final String messageId;
    private final String payload;
    private Map<String, String> headers;
    private String orderingKey;
    private Instant notBefore;
    private Instant expiresAt;
    private MessageOrigin origin;
    private String contentType;
    private AmqpForm amqp;
    private Subqueue subqueue;
    private String replaceKey;

    private Builder(QueueAddress queue, String messageId, String payload) {
      this.queue = queue;
      this.messageId = messageId;
      this.payload = payload;
    }

    public Builder headers(Map<String, String> headers) {
      this.headers = headers;
      return this;
    }

    public Builder orderingKey(String orderingKey) {
      this.orderingKey = orderingKey;
      return this;
    }

    public Builder notBefore(Instant notBefore) {
      this.notBefore = notBefore;
      return this;
    }

    public Builder expiresAt(Instant expiresAt) {
      this.expiresAt = expiresAt;
      return this;
    }

    public Builder origin(MessageOrigin origin) {
      this.origin = origin;
      return this;
    }

    public Builder contentType(String contentType) {
      this.contentType = contentType;
      return this;
    }

    /** Sets the AMQP form. It must match the headers and the content type, or be null. */
    public Builder amqp(AmqpForm amqp) {
      this.amqp = amqp;
      return this;
    }

    public Builder subqueue(Subqueue subqueue) {
      this.subqueue = subqueue;
      return this;
    }

    public Builder replaceKey(String replaceKey) {
      this.replaceKey = replaceKey;
      return this;
    }

    /**
     * Returns the message.
     *
     * @throws ValidationFailedException if a component is absent or out of bounds
     */
    public OutgoingMessage build() {
      return new OutgoingMessage(
          queue,
          messageId,
          payload,
          headers,
          orderingKey,
          notBefore,
          expiresAt,
          origin,
          contentType,
          amqp,
          subqueue,
          replaceKey);
    }
  }
}

package io.restante.protocol.resource;

import com.github.f4b6a3.uuid.UuidCreator;
import io.restante.access.Caller;
import io.restante.engine.body.AbsoluteExpiry;
import io.restante.engine.body.AmqpBodies;
import io.restante.engine.body.AmqpMessage;
import io.restante.engine.body.MessageBody;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.selector.MessageFields;
import io.restante.engine.selector.PublisherIdentity;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.identifier.Ids;
import io.restante.identifier.Times;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.Submission;
import io.restante.platform.config.WarningOnce;
import io.restante.platform.time.ClockReading;
import io.restante.protocol.ErrorConditions;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Subqueue;
import io.restante.queue.message.DelayedEvent;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.store.EventContent;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.apache.qpid.proton.amqp.Symbol;

/**
 * An AMQP message from a producer, converted for the queue, topic or mailbox that stores it.
 * Exactly one of message, event and envelope is present.
 *
 * @param to the address that the message names itself, or null
 * @param hasDuplicateId whether the sender has chosen the id, by {@code _AMQ_DUPL_ID}
 */
public record InboundMessage(
    OutgoingMessage message,
    OutgoingEvent event,
    Submission envelope,
    String to,
    boolean hasDuplicateId) {
  private static final Symbol DELIVERY_TIME = Symbol.valueOf("x-opt-delivery-time");
  private static final Symbol DELIVERY_DELAY = Symbol.valueOf("x-opt-delivery-delay");

  /** The connection that has sent a message. */
  public record Sender(Caller caller, PublisherIdentity publisher, SendTargets targets) {}

  /**
   * Converts a message. A delayed event becomes a message for the queue in which it waits.
   *
   * @param arrival the time of its arrival
   * @throws io.restante.error.RestanteException if its target cannot take it
   */
  public static InboundMessage of(
      Address target, AmqpMessage sent, ClockReading arrival, Sender sender) {
    Instant now = arrival.laterTime();
    ArtemisProperties artemis = ArtemisProperties.of(sent, target instanceof QueueAddress);
    String id = artemis.id() == null ? id(sent) : artemis.id();
    Instant notBefore = notBefore(sent, artemis, arrival.now());
    String to = sent.properties().getTo();
    if (target instanceof QueueAddress queue) {
      return new InboundMessage(
          message(queue, id, sent, now, notBefore), null, null, to, artemis.id() != null);
    }
    if (notBefore != null && !(target instanceof TopicAddress)) {
      throw ErrorConditions.unsupported("Only queues and topics delay a message. Use a schedule.");
    }
    if (target instanceof TopicAddress topic) {
      String replaceKey = SenderProperty.REPLACE_KEY.property();
      if (sent.applicationProperties().containsKey(replaceKey)) {
        WarningOnce.log("A topic replaces no events, and ignores " + replaceKey + ".");
      }
      OutgoingEvent event = EventContent.ofAmqp(topic, id, sender.publisher().mark(sent));
      if (notBefore == null) {
        return new InboundMessage(null, event, null, to, artemis.id() != null);
      }
      OutgoingMessage waiting =
          sender
              .targets()
              .delay(sender.caller(), event, notBefore, expiresAt(sent, now, notBefore));
      return new InboundMessage(waiting, null, null, AmqpAddresses.of(topic), artemis.id() != null);
    }
    if (target instanceof MailboxAddress mailbox) {
      return new InboundMessage(
          null, null, envelope(mailbox, id, sent, now), to, artemis.id() != null);
    }
    throw SendTargets.noTarget();
  }

  /** Converts a message that moves from Artemis, and gives it an id. */
  public static OutgoingMessage moved(
      QueueAddress queue, String id, AmqpMessage sent, Instant now) {
    return message(queue, id, sent, now, notBefore(sent, new ArtemisProperties(null, 0), now));
  }

  public Address target() {
    if (message != null) {
      return message.queue();
    }
    return event != null ? event.topic() : envelope.mailbox();
  }

  public boolean isDelayedEvent() {
    return message != null && DelayedEvent.in(message.queue(), message.amqp()).isPresent();
  }

  /** Returns the address for an error. */
  public String address() {
    return to == null ? AmqpAddresses.of(target()) : to;
  }

  /** Returns true if the time to live has ended since the arrival. */
  public boolean isExpired(Instant now) {
    return message != null && message.expiresAt() != null && !message.expiresAt().isAfter(now);
  }

  /** Returns true if one command can have both messages. A submit refuses a repeated id. */
  public boolean fitsWith(InboundMessage other) {
    return target().getClass().equals(other.target().getClass())
        && (envelope == null || !envelope.messageId().equals(other.envelope.messageId()));
  }

  /** Returns the messages of one kind. */
  static <T> List<RequestDecision<T>> all(
      List<InboundMessage> items, Function<InboundMessage, T> kind) {
    return items.stream().map(kind).filter(Objects::nonNull).map(RequestDecision::of).toList();
  }

  private static OutgoingMessage message(
      QueueAddress queue, String id, AmqpMessage sent, Instant now, Instant notBefore) {
    Instant expiresAt = expiresAt(sent, now, notBefore);
    MessageBody content = AmqpBodies.content(sent);
    String group = sent.properties().getGroupId();
    return new OutgoingMessage(
        queue,
        id,
        content.payload(),
        content.headers(),
        Ids.isValid(group) ? group : null,
        notBefore,
        expiresAt,
        null,
        content.contentType(),
        content.amqp(),
        subqueue(sent),
        SenderProperty.REPLACE_KEY.chosenFor(sent, Ids::require));
  }

  /** AMQP has priorities up to 255, of which the higher ones count as 9. */
  private static Subqueue subqueue(AmqpMessage sent) {
    Number priority = sent.header().getPriority();
    Object key = sent.applicationProperties().get(MessageFields.FAIRNESS_KEY);
    return Subqueue.of(
        priority == null
            ? null
            : (Integer) Math.min(priority.intValue(), Subqueue.HIGHEST_PRIORITY),
        key == null ? null : Ids.require(MessageFields.FAIRNESS_KEY, key.toString()));
  }

  private static Submission envelope(
      MailboxAddress mailbox, String id, AmqpMessage sent, Instant now) {
    Instant expiresAt = sent.neverExpires() ? AbsoluteExpiry.LAST : expiresAt(sent, now, null);
    Long ttlSeconds =
        expiresAt == null ? null : Duration.between(now, expiresAt).plusMillis(999).toSeconds();
    return InboundEnvelopes.of(mailbox, id, sent, ttlSeconds);
  }

  /** A number is no id, because programs count from 1 again after each start. */
  private static String id(AmqpMessage sent) {
    Object id = sent.properties().getMessageId();
    boolean usable = id instanceof UUID || (id instanceof String text && Ids.isValid(text));
    return usable ? id.toString() : UuidCreator.getTimeOrderedEpochFast().toString();
  }

  private static Instant expiresAt(AmqpMessage sent, Instant now, Instant notBefore) {
    Instant time = sent.expiresAt(now);
    if (time != null && time.toEpochMilli() <= now.toEpochMilli()) {
      throw new ValidationFailedException("absolute-expiry-time", "must be in the future");
    }
    if (time != null && notBefore != null && !time.isAfter(notBefore)) {
      throw new ValidationFailedException("ttl", "must end after the time of the delivery");
    }
    return time;
  }

  /** A message that is sent again still has its property of Artemis, so the send's delay wins. */
  private static Instant notBefore(AmqpMessage sent, ArtemisProperties artemis, Instant now) {
    long time = millis(sent.annotation(DELIVERY_TIME));
    long delay = millis(sent.annotation(DELIVERY_DELAY));
    Instant wanted = time != 0 ? Instant.ofEpochMilli(time) : now.plusMillis(delay);
    if (!wanted.isAfter(now) && artemis.deliveryTime() != 0) {
      wanted = Instant.ofEpochMilli(artemis.deliveryTime());
    }
    return wanted.isAfter(now) ? Times.atMostLast(wanted) : null;
  }

  /** Returns 0 for null. */
  @SuppressWarnings("JavaUtilDate") // The decoder's type for times.
  private static long millis(Object value) {
    if (value instanceof Date time) {
      return time.getTime();
    }
    if (value != null && !(value instanceof Number)) {
      throw new ValidationFailedException(
          "x-opt-delivery-time and x-opt-delivery-delay", "must be milliseconds");
    }
    return value == null ? 0 : ((Number) value).longValue();
  }
}

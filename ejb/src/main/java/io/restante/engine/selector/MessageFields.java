package io.restante.engine.selector;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.access.Protection;
import io.restante.engine.body.AmqpDecimals;
import io.restante.engine.body.AmqpMessage;
import io.restante.engine.body.MessageHead;
import io.restante.engine.body.VerifiedProperties;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Date;
import java.util.Set;
import java.util.function.Function;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.messaging.Header;
import org.apache.qpid.proton.amqp.messaging.Properties;

/**
 * The values of a message for a selector, as a JMS consumer would get them. A message from an AMQP
 * client has its own fields. Those of any other message come from its row.
 *
 * @param hidden the protected parts that the consumer does not get. They are NULL
 */
public record MessageFields(MessageHead head, RowFields row, Protection hidden)
    implements Function<String, Object> {

  public static final String MESSAGE_ID = "JMSMessageID";
  public static final String CORRELATION_ID = "JMSCorrelationID";

  /** The application property that has the fairness key. */
  public static final String FAIRNESS_KEY = "restanteFairnessKey";

  /** These change after the send, or are no values. A selector decides each message once. */
  static final Set<String> UNSELECTABLE =
      Set.of("JMSXDeliveryCount", "JMSRedelivered", "JMSDestination", "JMSReplyTo");

  private static final String TYPE = "JMSType";
  private static final long DEFAULT_PRIORITY = 4;
  private static final long MAX_PRIORITY = 9;

  /** What the row of a message or an event has. Each text but the id may be null. */
  public record RowFields(
      String id,
      Instant storedAt,
      Instant expiresAt,
      String type,
      String key,
      long priority,
      String fairnessKey) {

    public static RowFields ofEvent(String id, Instant publishedAt, String type, String key) {
      return new RowFields(id, publishedAt, null, type, key, DEFAULT_PRIORITY, null);
    }
  }

  /** Returns the name that an identifier has among the headers of REST. */
  static String headerOf(String identifier) {
    return switch (identifier) {
      case CORRELATION_ID -> MessageHead.CORRELATION_ID;
      case TYPE -> MessageHead.SUBJECT;
      default -> identifier;
    };
  }

  @Override
  public Object apply(String identifier) {
    if (VerifiedProperties.isReserved(identifier)) {
      return VerifiedProperties.value(head.verifiedSender(), identifier);
    }
    if (hidden.hasHeader(headerOf(identifier))) {
      return null;
    }
    return head.amqp() == null ? ofOtherMessage(identifier) : ofAmqp(head.amqp(), identifier);
  }

  private Object ofOtherMessage(String identifier) {
    String header = head.headers().get(headerOf(identifier));
    return switch (identifier) {
      case MESSAGE_ID -> JmsIds.ofMessage(row.id());
      case CORRELATION_ID -> JmsIds.ofCorrelation(header);
      case TYPE -> header == null ? row.type() : header;
      case "JMSPriority" -> row.priority();
      case "JMSDeliveryMode" -> deliveryMode(true);
      case "JMSTimestamp" -> row.storedAt().toEpochMilli();
      case "JMSExpiration" -> row.expiresAt() == null ? 0L : row.expiresAt().toEpochMilli();
      case "JMSXGroupID" -> row.key();
      case FAIRNESS_KEY -> row.fairnessKey() == null ? header : row.fairnessKey();
      default -> header == null ? null : new UntypedHeader(header);
    };
  }

  private static Object ofAmqp(AmqpMessage message, String identifier) {
    Properties properties = message.properties();
    Header header = message.header();
    return switch (identifier) {
      case MESSAGE_ID -> JmsIds.ofMessage(properties.getMessageId());
      case CORRELATION_ID -> JmsIds.ofCorrelation(properties.getCorrelationId());
      case TYPE -> properties.getSubject();
      case "JMSPriority" ->
          header.getPriority() == null
              ? DEFAULT_PRIORITY
              : Math.min(MAX_PRIORITY, header.getPriority().longValue());
      case "JMSDeliveryMode" -> deliveryMode(SelectorOperators.isTrue(header.getDurable()));
      case "JMSTimestamp" -> millis(properties.getCreationTime());
      case "JMSExpiration" -> millis(properties.getAbsoluteExpiryTime());
      case "JMSXGroupID" -> properties.getGroupId();
      case PublisherIdentity.CLIENT, PublisherIdentity.CONNECTION ->
          selectable(message.annotation(PublisherIdentity.ANNOTATIONS.get(identifier)));
      case "JMSXGroupSeq" -> selectable(properties.getGroupSequence());
      case "JMSXUserID" ->
          properties.getUserId() == null
              ? null
              : UTF_8.decode(properties.getUserId().asByteBuffer()).toString();
      default -> selectable(message.applicationProperties().get(identifier));
    };
  }

  private static String deliveryMode(boolean isDurable) {
    return isDurable ? "PERSISTENT" : "NON_PERSISTENT";
  }

  @SuppressWarnings("JavaUtilDate") // The decoder's type for times.
  private static long millis(Date time) {
    return time == null ? 0 : time.getTime();
  }

  /** Any type that JMS lacks is not NULL, but is equal to nothing. */
  private static Object selectable(Object encoded) {
    Object value = AmqpDecimals.decode(encoded);
    if (value instanceof Float || value instanceof Double || value instanceof BigDecimal) {
      return ((Number) value).doubleValue();
    }
    if (value instanceof Number number) {
      return number.longValue();
    }
    return value instanceof Symbol ? value.toString() : value;
  }
}

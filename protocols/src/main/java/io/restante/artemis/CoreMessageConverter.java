package io.restante.artemis;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.engine.body.AmqpCodec;
import io.restante.engine.selector.JmsIds;
import io.restante.error.RestanteException;
import java.io.IOException;
import java.util.Date;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.ICoreMessage;
import org.apache.activemq.artemis.api.core.Message;
import org.apache.activemq.artemis.api.core.RoutingType;
import org.apache.activemq.artemis.api.core.SimpleString;
import org.apache.activemq.artemis.core.server.MessageReference;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedByte;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.apache.qpid.proton.amqp.messaging.Header;
import org.apache.qpid.proton.amqp.messaging.MessageAnnotations;
import org.apache.qpid.proton.amqp.messaging.Properties;

/**
 * Converts a message of Artemis to AMQP, so that an MDB sees it as it would have on Artemis. A
 * message of another protocol first becomes a core message, as it does for an MDB. The message
 * itself is never changed, because the subscriptions of a topic share it.
 */
@SuppressWarnings("JavaUtilDate") // The encoder's type for times.
final class CoreMessageConverter {
  /** The properties that only describe how Artemis has routed, stored or converted a message. */
  private static final Pattern INTERNAL =
      Pattern.compile(
          "__AMQ_CID|JMSXDeliveryCount"
              + "|_AMQ_(ROUTING_TYPE|(ACK_)?ROUTE_TO|SCALEDOWN_TO|BRIDGE_DUP|LARGE_|PREFIX).*"
              + "|JMS_AMQP_(HEADER|ORIGINAL_ENCODING|FirstAcquirer).*"
              + "|JMS_AMQP_MA_x-opt-(jms|delivery|ORIG|ACTUAL)-.*");

  /** An address can have the prefix of Artemis 2, that of Artemis 1, or both. */
  private static final Pattern PREFIXES =
      Pattern.compile("^((temp-)?(queue|topic)://)?(jms[.](temp)?(queue|topic)[.])?");

  /** The bits of a destination's type in the AMQP JMS mapping. A queue has none. */
  private static final int TOPIC = 1;

  private static final int TEMPORARY = 2;

  private final Message message;
  private final ICoreMessage core;
  private final Map<Symbol, Object> annotations = new TreeMap<>();
  private final Properties fields = new Properties();
  private final Map<String, Object> properties = new TreeMap<>();

  private CoreMessageConverter(Message message) {
    this.message = message;
    this.core = message.toCore();
  }

  /**
   * Returns the encoded message. The caller checks its exact size.
   *
   * @param maxBytes the limit of the target
   * @throws RestanteException VALIDATION_FAILED if the message is too large or cannot be read
   */
  static byte[] toAmqp(MessageReference reference, int maxBytes) {
    try {
      Message message = reference.getMessage();
      // The conversion to a core message reads the whole body.
      if (!(message instanceof ICoreMessage) && message.getPersistentSize() > 2L * maxBytes) {
        throw CoreBody.tooLarge(maxBytes);
      }
      return new CoreMessageConverter(message)
          .encode(reference.getScheduledDeliveryTime(), maxBytes);
    } catch (RestanteException refusal) {
      throw refusal;
    } catch (ActiveMQException | IOException | RuntimeException unreadable) {
      // The text of the exception may quote the message.
      throw CoreBody.refusal(
          "cannot be read as a JMS message: " + unreadable.getClass().getName() + ".");
    }
  }

  private byte[] encode(long dueTime, int maxBytes) throws ActiveMQException, IOException {
    CoreBody body = CoreBody.of(core, maxBytes);
    annotate("x-opt-jms-msg-type", body.jmsType());
    fields.setContentType(Symbol.valueOf(body.contentType()));
    fields.setMessageId(core.getUserID() == null ? null : "ID:" + core.getUserID());
    if (core.getAddress() != null) {
      boolean isTopic = core.getRoutingType() == RoutingType.MULTICAST;
      fields.setTo(destination("x-opt-jms-dest", core.getAddress(), isTopic));
    }
    convertTimes(dueTime);
    for (SimpleString name : core.getPropertyNames()) {
      if (!INTERNAL.matcher(name).matches()) {
        convertProperty(name.toString(), CoreBody.amqpValue(core.getObjectProperty(name)));
      }
    }
    Header header = new Header();
    header.setDurable(core.isDurable());
    header.setPriority(UnsignedByte.valueOf(core.getPriority()));
    return AmqpCodec.encode(
        header,
        new MessageAnnotations(annotations),
        fields,
        properties.isEmpty() ? null : new ApplicationProperties(properties),
        body.section());
  }

  /**
   * Sets the times. The header gets no time to live, which would count from the move.
   *
   * @param dueTime the end of a delivery delay or a redelivery delay, or 0 after its end
   */
  private void convertTimes(long dueTime) {
    fields.setCreationTime(date(core.getTimestamp()));
    // The core form of an AMQP message may count its times from now.
    fields.setAbsoluteExpiryTime(date(message.getExpiration()));
    long deliveryTime = dueTime > 0 ? dueTime : message.getScheduledDeliveryTime();
    if (deliveryTime > 0) {
      annotate("x-opt-delivery-time", deliveryTime);
    }
  }

  /** A core message has most headers of JMS among its properties. */
  private void convertProperty(String name, Object value) {
    if (value == null) {
      if (!name.startsWith("_AMQ_") && !name.startsWith("JMS")) {
        properties.put(name, null);
      }
      return;
    }
    String text = value.toString();
    switch (name) {
      // The id of an AMQP message. Its core form gets a random one at each conversion.
      case "NATIVE_MESSAGE_ID" -> {
        // A core message can have this property from the message that a bean has sent again.
        if (!(message instanceof ICoreMessage)) {
          fields.setMessageId(JmsIds.toAmqp(text));
        }
      }
      case "JMSCorrelationID" ->
          fields.setCorrelationId(value instanceof Binary ? value : JmsIds.toAmqp(text));
      case "JMSType" -> fields.setSubject(text);
      case "JMSReplyTo" -> fields.setReplyTo(destination("x-opt-jms-reply-to", text, false));
      case "_AMQ_GROUP_ID" -> fields.setGroupId(text);
      case "_AMQ_GROUP_SEQUENCE", "JMSXGroupSeq" ->
          fields.setGroupSequence(UnsignedInteger.valueOf(Integer.parseInt(text)));
      case "_AMQ_VALIDATED_USER", "JMSXUserID" ->
          fields.setUserId(new Binary(text.getBytes(UTF_8)));
      case "JMS_AMQP_ContentType" -> {
        if (core.getType() != Message.OBJECT_TYPE) {
          fields.setContentType(Symbol.valueOf(text));
        }
      }
      case "JMS_AMQP_ContentEncoding" -> fields.setContentEncoding(Symbol.valueOf(text));
      case "JMS_AMQP_ReplyToGroupID" -> fields.setReplyToGroupId(text);
      // Restante obeys this property, so it stays only if Artemis has obeyed it.
      case "_AMQ_SCHED_DELIVERY" -> {
        if (value.equals(message.getScheduledDeliveryTime())) {
          properties.put(name, value);
        }
      }
      default -> properties.put(name, value);
    }
  }

  /** Sets the annotation for the type of a destination, and returns its name. */
  private String destination(String annotation, String address, boolean isTopic) {
    String name = PREFIXES.matcher(address).replaceFirst("");
    String prefix = address.substring(0, address.length() - name.length());
    int type = (prefix.isEmpty() ? isTopic : prefix.contains("topic")) ? TOPIC : 0;
    annotate(annotation, (byte) (prefix.contains("temp") ? type | TEMPORARY : type));
    return name;
  }

  private void annotate(String name, Object value) {
    annotations.put(Symbol.valueOf(name), value);
  }

  private static Date date(long millis) {
    return millis == 0 ? null : new Date(millis);
  }
}

package io.restante.engine.body;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.content.AmqpForm;
import io.restante.content.Payloads;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Headers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.messaging.AmqpSequence;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.apache.qpid.proton.amqp.messaging.Data;
import org.apache.qpid.proton.amqp.messaging.DeliveryAnnotations;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.apache.qpid.proton.amqp.messaging.Section;

/** The conversion between the content of REST and AMQP messages. */
public final class AmqpBodies {
  static final Symbol JSON = Symbol.valueOf("application/json");

  private static final String TEXT = "text/plain";
  private static final String BYTES = "application/octet-stream";

  private AmqpBodies() {}

  /**
   * Returns the content of a message that an AMQP client has sent. It keeps the encoding, from
   * which consumers get the decimals. Here they are null, because the stored hashes have them so.
   */
  public static MessageBody content(AmqpMessage message) {
    return content(message, message.stored(), UnaryOperator.identity());
  }

  /**
   * Returns stored content. A message from an AMQP client has no delivery annotations any more. So
   * an empty section of them marks content that has no encoding of its own.
   */
  static MessageBody ofStored(byte[] stored) {
    AmqpMessage message = AmqpMessage.read(stored);
    AmqpForm form = message.hasDeliveryAnnotations() ? null : message.stored();
    try {
      return content(message, form, AmqpDecimals::decodeDescribed);
    } catch (ValidationFailedException tooLong) {
      // The send has checked the length of the JSON without the digits. The message must stay
      // readable.
      return content(message, form, UnaryOperator.identity());
    }
  }

  /** Returns the stored form of text or bytes that no AMQP client has sent. */
  static byte[] stored(MessageBody content) {
    return encode(new DeliveryAnnotations(Map.of()), content, new Properties());
  }

  /**
   * Returns the sections of content.
   *
   * @param properties are used unless the content has an encoding of its own
   */
  public static byte[] sections(MessageBody content, Properties properties) {
    return content.amqp() != null ? content.amqp().bytes() : encode(null, content, properties);
  }

  /**
   * Returns true if payload and headers have all data of a message: its body is text or bytes, and
   * each property is a string and a header. Annotations and the fields for routing are no data.
   */
  public static boolean isPlain(AmqpForm form) {
    AmqpMessage message = AmqpMessage.read(form.bytes());
    return (message.data().isPresent() || value(message.body()) instanceof String)
        && message.properties().getContentEncoding() == null
        && AmqpHeaders.areComplete(message);
  }

  /** Returns content whose AMQP form, if it has one, does not expire. */
  public static MessageBody withoutExpiry(MessageBody content) {
    if (content.amqp() == null
        || AmqpMessage.readHead(content.amqp()).expiresAt(Instant.EPOCH) == null) {
      return content;
    }
    AmqpMessage message = AmqpMessage.read(content.amqp().bytes());
    return content(message.withoutExpiry(message.properties().getTo(), Map.of()))
        .from(content.verifiedSender());
  }

  /**
   * Returns content for another queue: without its expiry and its address, and with more headers.
   * If it would have too many headers, it becomes an AMQP message, whose properties have no such
   * limit.
   *
   * @param more a value that is null removes its header
   */
  public static MessageBody moved(MessageBody content, String id, Map<String, Object> more) {
    Map<String, String> headers = new HashMap<>(content.headers());
    more.forEach(
        (name, value) -> headers.compute(name, (same, old) -> Objects.toString(value, null)));
    if (content.amqp() == null && headers.size() <= Headers.MOST) {
      return new MessageBody(content.payload(), headers, content.contentType(), null);
    }
    Properties properties = new Properties();
    properties.setMessageId(id);
    return content(AmqpMessage.read(sections(content, properties)).withoutExpiry(null, more));
  }

  /** Returns the section for a payload. Text is a string, so that it needs no charset. */
  static Section section(String contentType, String payload) {
    return Payloads.isText(contentType)
        ? new AmqpValue(Payloads.text(contentType, payload))
        : new Data(new Binary(Payloads.bytes(contentType, payload)));
  }

  private static byte[] encode(Section first, MessageBody content, Properties properties) {
    String type = content.contentType();
    if (type == null) {
      return encodeData(first, content, properties);
    }
    if (!TEXT.equals(type)) {
      properties.setContentType(Symbol.valueOf(type));
    }
    ApplicationProperties others = AmqpHeaders.apply(content.headers(), properties);
    return AmqpCodec.encode(first, properties, others, section(type, content.payload()));
  }

  /** Encodes JSON, or the text or bytes that the headers of a CloudEvent say it is. */
  private static byte[] encodeData(Section first, MessageBody content, Properties properties) {
    CloudEventData data = CloudEventData.of(content.payload(), content.headers());
    Map<String, String> headers = new HashMap<>(content.headers());
    if (data.form() == CloudEventData.Form.BYTES) {
      headers.remove(CloudEventData.BASE64);
    }
    properties.setContentType(
        data.form() == CloudEventData.Form.JSON ? JSON : Symbol.valueOf(data.type()));
    Section body =
        data.form() == CloudEventData.Form.TEXT
            ? new AmqpValue(new String(data.bytes(), UTF_8))
            : new Data(new Binary(data.bytes()));
    return AmqpCodec.encode(first, properties, AmqpHeaders.apply(headers, properties), body);
  }

  private static MessageBody content(
      AmqpMessage message, AmqpForm form, UnaryOperator<Object> decimals) {
    Payload payload = payload(message, decimals);
    return new MessageBody(payload.json(), AmqpHeaders.of(message, decimals), payload.type(), form);
  }

  /**
   * @param type null for JSON
   */
  private record Payload(String type, String json) {}

  private static Payload payload(AmqpMessage message, UnaryOperator<Object> decimals) {
    String declared = Objects.toString(message.properties().getContentType(), "").strip();
    String type = Payloads.isType(declared) ? Payloads.requireType(declared) : BYTES;
    Optional<byte[]> data = message.data();
    if (data.isPresent()) {
      return ofBytes(type, data.get());
    }
    Object value = value(message.body());
    if (!(value instanceof String text)) {
      return new Payload(null, AmqpValues.json(value, decimals));
    }
    if (type == null && JsonText.isValid(text)) {
      return new Payload(null, text);
    }
    return new Payload(Payloads.isText(type) ? type : TEXT, AmqpValues.quote(text));
  }

  /** Bytes that are not the text or JSON which their type promises are only bytes. */
  private static Payload ofBytes(String type, byte[] bytes) {
    if (type != null && !Payloads.isText(type)) {
      return new Payload(type, Payloads.ofBytes(type, bytes));
    }
    String text;
    try {
      text = Payloads.decode(type, bytes);
    } catch (ValidationFailedException notText) {
      return ofBytes(BYTES, bytes);
    }
    if (type != null) {
      return new Payload(type, AmqpValues.quote(text));
    }
    return JsonText.isValid(text) ? new Payload(null, text) : ofBytes(BYTES, bytes);
  }

  private static Object value(List<Object> body) {
    if (body.isEmpty()) {
      return null;
    }
    if (body.get(0) instanceof AmqpValue value) {
      return value.getValue();
    }
    List<Object> elements = new ArrayList<>();
    for (Object section : body) {
      List<?> sequence = ((AmqpSequence) section).getValue();
      elements.addAll(sequence == null ? List.of() : sequence);
    }
    return elements;
  }
}

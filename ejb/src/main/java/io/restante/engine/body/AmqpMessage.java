package io.restante.engine.body;

import io.restante.content.AmqpForm;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.JmsNames;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.messaging.AmqpSequence;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.apache.qpid.proton.amqp.messaging.Data;
import org.apache.qpid.proton.amqp.messaging.DeliveryAnnotations;
import org.apache.qpid.proton.amqp.messaging.Footer;
import org.apache.qpid.proton.amqp.messaging.Header;
import org.apache.qpid.proton.amqp.messaging.MessageAnnotations;
import org.apache.qpid.proton.amqp.messaging.Properties;

/**
 * The sections of an encoded AMQP message. AMQP forbids changes to the part from the properties to
 * the body, so this class copies bytes wherever it can.
 */
public final class AmqpMessage {
  /** The start of the annotations that Restante sets for receivers. */
  public static final String OWN_ANNOTATIONS = "x-opt-restante-";

  /** The application property by which Artemis keeps only the last message of a name. */
  public static final String LAST_VALUE = "_AMQ_LVQ_NAME";

  private static final Symbol JMS_TYPE = Symbol.valueOf("x-opt-jms-msg-type");
  private static final byte ANNOTATIONS = 0x72;
  private static final byte APPLICATION_PROPERTIES = 0x74;

  /** The sections in their order. Only the two forms of a body before the value may repeat. */
  private static final List<Class<?>> ORDER =
      List.of(
          Header.class,
          DeliveryAnnotations.class,
          MessageAnnotations.class,
          Properties.class,
          ApplicationProperties.class,
          Data.class,
          AmqpSequence.class,
          AmqpValue.class,
          Footer.class);

  private static final List<Class<?>> CHANGEABLE = ORDER.subList(0, 3);
  private static final List<Class<?>> HEAD = ORDER.subList(0, 4);
  private static final List<Class<?>> BEFORE_BODY = ORDER.subList(0, 5);
  private static final List<Class<?>> BODIES = ORDER.subList(5, 8);

  private final byte[] bytes;
  private final List<AmqpCodec.DecodedValue> sections;

  private AmqpMessage(byte[] bytes, int start, Predicate<Class<?>> wanted) {
    this.bytes = bytes;
    this.sections = AmqpCodec.decode(bytes, start, bytes.length, wanted);
  }

  /**
   * Reads a message that a producer sends. A stored message may have more values.
   *
   * @throws ValidationFailedException if it is malformed, or has too many values
   */
  public static AmqpMessage readSent(byte[] bytes) {
    AmqpValueCount.require(bytes);
    return read(bytes);
  }

  /**
   * Reads a message.
   *
   * @throws ValidationFailedException if it is malformed
   */
  public static AmqpMessage read(byte[] bytes) {
    AmqpMessage message = new AmqpMessage(bytes, 0, type -> true);
    Class<?> before = null;
    for (AmqpCodec.DecodedValue section : message.sections) {
      Class<?> type = section.value() == null ? Void.class : section.value().getClass();
      if (!mayFollow(before, type)) {
        throw new ValidationFailedException(
            "message", "must consist of the sections of AMQP, in their order");
      }
      before = type;
    }
    return message;
  }

  /** Reads the sections of a stored message up to its properties. */
  public static AmqpMessage readHead(AmqpForm stored) {
    return new AmqpMessage(stored.bytes(), 0, HEAD::contains);
  }

  /** Reads the sections before the body of a stored message. */
  public static AmqpMessage readUpToBody(AmqpForm stored) {
    return readUpToBody(stored.bytes(), 0);
  }

  /** Reads the sections before the body of a stored message that begins at an index. */
  static AmqpMessage readUpToBody(byte[] bytes, int start) {
    return new AmqpMessage(bytes, start, BEFORE_BODY::contains);
  }

  /** Returns how many bytes some annotations add to a stored message that begins at an index. */
  static int annotationBytes(byte[] bytes, int start, Predicate<Object> keys) {
    return new AmqpMessage(bytes, start, CHANGEABLE::contains)
        .placed(MessageAnnotations.class)
        .map(section -> AmqpCodec.entryBytes(bytes, section, keys))
        .orElse(0);
  }

  private static boolean mayFollow(Class<?> before, Class<?> type) {
    if (before == null) {
      return ORDER.contains(type);
    }
    if (BODIES.contains(before) && BODIES.contains(type)) {
      return before.equals(type) && !type.equals(AmqpValue.class);
    }
    return ORDER.indexOf(type) > ORDER.indexOf(before);
  }

  /**
   * Returns a stored message for a receiver.
   *
   * @param header changes the header of the sender, or a new one
   * @param annotations replace all earlier annotations of Restante
   */
  public static byte[] forReceiver(
      byte[] stored, Consumer<Header> header, Map<Symbol, Object> annotations) {
    AmqpMessage start = new AmqpMessage(stored, 0, CHANGEABLE::contains);
    Header sent = start.header();
    header.accept(sent);
    int rest = start.sections.isEmpty() ? 0 : start.sections.get(start.sections.size() - 1).end();
    byte[] first = AmqpCodec.encode(sent);
    byte[] second =
        start.annotationsWith(key -> !String.valueOf(key).startsWith(OWN_ANNOTATIONS), annotations);
    return ByteBuffer.allocate(first.length + second.length + stored.length - rest)
        .put(first)
        .put(second)
        .put(stored, rest, stored.length - rest)
        .array();
  }

  public Header header() {
    return first(Header.class).orElseGet(Header::new);
  }

  /** Returns the value of a message annotation, or null. */
  public Object annotation(Symbol key) {
    return first(MessageAnnotations.class)
        .map(MessageAnnotations::getValue)
        .map(annotations -> annotations.get(key))
        .orElse(null);
  }

  public Properties properties() {
    return first(Properties.class).orElseGet(Properties::new);
  }

  /** Returns true if a JMS client has sent the message. */
  public boolean isOfJms() {
    return annotation(JMS_TYPE) != null;
  }

  /** Returns the key for the group-id, or null if the message has none. */
  public String groupKey() {
    String group = properties().getGroupId();
    return group == null || group.isEmpty() ? null : JmsNames.id(group);
  }

  /**
   * Returns when the message expires, or null. Its time to live takes precedence, because it does
   * not depend on the sender's clock.
   */
  @SuppressWarnings("JavaUtilDate") // The decoder's type for times.
  public Instant expiresAt(Instant arrival) {
    UnsignedInteger ttl = header().getTtl();
    if (ttl != null && ttl.longValue() > 0) {
      return arrival.plusMillis(ttl.longValue());
    }
    Date time = properties().getAbsoluteExpiryTime();
    return time == null ? null : AbsoluteExpiry.of(time.getTime());
  }

  /** Returns true if the sender has set an endless time to live, so that no default applies. */
  @SuppressWarnings("JavaUtilDate") // The decoder's type for times.
  public boolean neverExpires() {
    Date time = properties().getAbsoluteExpiryTime();
    return time != null
        && AbsoluteExpiry.isNever(time.getTime())
        && expiresAt(Instant.EPOCH) == null;
  }

  /** Returns the replace key for {@link #LAST_VALUE}, or null if the message has none. */
  public String lastValueKey() {
    String name = Objects.toString(applicationProperties().get(LAST_VALUE), "");
    return name.isEmpty() ? null : JmsNames.id(name);
  }

  public Map<?, ?> applicationProperties() {
    return first(ApplicationProperties.class)
        .<Map<?, ?>>map(ApplicationProperties::getValue)
        .orElse(Map.of());
  }

  /** Returns the sections of the body. All have the same class. */
  public List<Object> body() {
    return sections.stream()
        .map(AmqpCodec.DecodedValue::value)
        .filter(AmqpMessage::isBody)
        .toList();
  }

  /** Returns the body if it is bytes: data sections, or a binary value. */
  public Optional<byte[]> data() {
    List<Object> body = body();
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (Object section : body) {
      Binary part;
      if (section instanceof Data data) {
        part = Objects.requireNonNullElse(data.getValue(), new Binary(new byte[0]));
      } else if (section instanceof AmqpValue value && value.getValue() instanceof Binary binary) {
        part = binary;
      } else {
        return Optional.empty();
      }
      all.write(part.getArray(), part.getArrayOffset(), part.getLength());
    }
    return body.isEmpty() ? Optional.empty() : Optional.of(all.toByteArray());
  }

  boolean hasDeliveryAnnotations() {
    return placed(DeliveryAnnotations.class).isPresent();
  }

  /** Returns the message without its delivery annotations, which are only for the next peer. */
  AmqpForm stored() {
    return new AmqpForm(
        hasDeliveryAnnotations() ? copy(value -> !(value instanceof DeliveryAnnotations)) : bytes);
  }

  /**
   * Returns the message without some parts, and without its footer, which may have their hash.
   *
   * @param hidden selects names of headers
   * @param json the new body, or null to keep the body
   */
  AmqpForm without(Predicate<String> hidden, String json) {
    Properties properties = new Properties(properties());
    AmqpHeaders.remove(properties, hidden);
    if (json != null) {
      properties.setContentType(AmqpBodies.JSON);
      properties.setContentEncoding(null);
    }
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    message.writeBytes(copy(Header.class::isInstance));
    message.writeBytes(annotationsWith(key -> json == null || !JMS_TYPE.equals(key), Map.of()));
    message.writeBytes(AmqpCodec.encode(properties));
    message.writeBytes(
        AmqpCodec.changeMap(
            APPLICATION_PROPERTIES,
            bytes,
            placed(ApplicationProperties.class).orElse(null),
            key -> !hidden.test(String.valueOf(key)),
            Map.of()));
    message.writeBytes(
        json == null
            ? copy(AmqpMessage::isBody)
            : AmqpCodec.encode(AmqpBodies.section(null, json)));
    return new AmqpForm(message.toByteArray());
  }

  /**
   * Returns the message without its expiry, and without its footer, which may have a hash of it.
   *
   * @param to the address that it names, or null
   * @param more application properties to set. A value that is null removes one
   */
  AmqpMessage withoutExpiry(String to, Map<String, Object> more) {
    Header header = new Header(header());
    header.setTtl(null);
    Properties properties = new Properties(properties());
    properties.setAbsoluteExpiryTime(null);
    properties.setTo(to);
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    message.writeBytes(AmqpCodec.encode(header));
    message.writeBytes(copy(MessageAnnotations.class::isInstance));
    message.writeBytes(AmqpCodec.encode(properties));
    message.writeBytes(
        more.isEmpty() ? copy(ApplicationProperties.class::isInstance) : propertiesWith(more));
    message.writeBytes(copy(AmqpMessage::isBody));
    return read(message.toByteArray());
  }

  /**
   * Returns the message with other annotations. The sections after them stay as they are.
   *
   * @param change changes the header of the sender, or a new one
   * @param more a value that is null removes its annotation
   */
  public AmqpMessage annotated(Consumer<Header> change, Map<Symbol, Object> more) {
    Header header = new Header(header());
    change.accept(header);
    Map<Symbol, Object> added = new LinkedHashMap<>(more);
    added.values().removeIf(Objects::isNull);
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    // An unchanged header keeps its encoding, and so its size.
    byte[] changed = AmqpCodec.encode(header);
    boolean isSame = Arrays.equals(changed, AmqpCodec.encode(header()));
    message.writeBytes(isSame ? copy(Header.class::isInstance) : changed);
    message.writeBytes(
        AmqpCodec.shortened(
            annotationsWith(
                key -> !(key instanceof Symbol name && more.containsKey(name)), added)));
    message.writeBytes(copy(section -> !CHANGEABLE.contains(section.getClass())));
    return read(message.toByteArray());
  }

  /** Returns the message with more application properties, and without its footer. */
  public AmqpMessage withProperties(Map<String, Object> more) {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    message.writeBytes(copy(section -> HEAD.contains(section.getClass())));
    message.writeBytes(propertiesWith(more));
    message.writeBytes(copy(AmqpMessage::isBody));
    return read(message.toByteArray());
  }

  private byte[] propertiesWith(Map<String, Object> more) {
    Map<String, Object> added = new LinkedHashMap<>(more);
    added.values().removeIf(Objects::isNull);
    return AmqpCodec.changeMap(
        APPLICATION_PROPERTIES,
        bytes,
        placed(ApplicationProperties.class).orElse(null),
        key -> !more.containsKey(String.valueOf(key)),
        added);
  }

  private byte[] annotationsWith(Predicate<Object> keeps, Map<Symbol, Object> more) {
    return AmqpCodec.changeMap(
        ANNOTATIONS, bytes, placed(MessageAnnotations.class).orElse(null), keeps, more);
  }

  private byte[] copy(Predicate<Object> wanted) {
    ByteArrayOutputStream copy = new ByteArrayOutputStream();
    for (AmqpCodec.DecodedValue section : sections) {
      if (wanted.test(section.value())) {
        copy.write(bytes, section.start(), section.end() - section.start());
      }
    }
    return copy.toByteArray();
  }

  private static boolean isBody(Object section) {
    return BODIES.contains(section.getClass());
  }

  private <T> Optional<T> first(Class<T> type) {
    return placed(type).map(section -> type.cast(section.value()));
  }

  private Optional<AmqpCodec.DecodedValue> placed(Class<?> type) {
    for (AmqpCodec.DecodedValue section : sections) {
      if (type.isInstance(section.value())) {
        return Optional.of(section);
      }
    }
    return Optional.empty();
  }
}

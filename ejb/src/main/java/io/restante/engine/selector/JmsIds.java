package io.restante.engine.selector;

import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.UnsignedLong;

/** The ids of AMQP messages as JMS shows them. The forms are those of the AMQP JMS mapping. */
public final class JmsIds {
  private static final String JMS = "ID:";
  private static final String NO_PREFIX = JMS + "AMQP_NO_PREFIX:";
  private static final Pattern TYPED =
      Pattern.compile("^ID:AMQP_(STRING|UUID|ULONG|BINARY|NO_PREFIX):");

  private JmsIds() {}

  /** Returns the id that a queue usually has for a {@code JMSMessageID}. */
  public static String stored(String messageId) {
    return TYPED.matcher(messageId).replaceFirst("");
  }

  /** Returns the AMQP value of an id that JMS shows. A malformed id stays a text. */
  public static Object toAmqp(String id) {
    Matcher type = TYPED.matcher(id);
    if (!type.lookingAt()) {
      return id;
    }
    String value = id.substring(type.end());
    try {
      return switch (type.group(1)) {
        case "UUID" -> UUID.fromString(value);
        case "ULONG" -> UnsignedLong.valueOf(value);
        case "BINARY" -> new Binary(HexFormat.of().parseHex(value));
        default -> value;
      };
    } catch (IllegalArgumentException malformed) {
      return id;
    }
  }

  /** Returns the {@code JMSMessageID}, or null. */
  static String ofMessage(Object id) {
    return id instanceof String text && !text.startsWith(JMS)
        ? NO_PREFIX + text
        : ofCorrelation(id);
  }

  /** Returns the {@code JMSCorrelationID}, or null. */
  static String ofCorrelation(Object id) {
    if (id instanceof String text) {
      return TYPED.matcher(text).lookingAt() ? JMS + "AMQP_STRING:" + text : text;
    }
    if (id instanceof Binary bytes) {
      int start = bytes.getArrayOffset();
      return JMS
          + "AMQP_BINARY:"
          + HexFormat.of()
              .withUpperCase()
              .formatHex(bytes.getArray(), start, start + bytes.getLength());
    }
    return id == null ? null : JMS + (id instanceof UUID ? "AMQP_UUID:" : "AMQP_ULONG:") + id;
  }
}

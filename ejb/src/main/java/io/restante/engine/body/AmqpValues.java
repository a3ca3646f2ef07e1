package io.restante.engine.body;

import io.restante.content.Payloads;
import java.lang.reflect.Array;
import java.util.Arrays;
import java.util.Base64;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Decimal128;
import org.apache.qpid.proton.amqp.Decimal32;
import org.apache.qpid.proton.amqp.Decimal64;
import org.apache.qpid.proton.amqp.DescribedType;
import org.apache.qpid.proton.amqp.Symbol;

/** AMQP values as text and as JSON. Bytes become base64, and times RFC 3339. */
public final class AmqpValues {
  /** The characters that JSON needs for most control characters. */
  private static final int LONG_ESCAPE = 6;

  private AmqpValues() {}

  /** Returns a simple value as text. Returns null for null, and for a list, a map or an array. */
  @SuppressWarnings("JavaUtilDate") // The decoder's type for times.
  public static String text(Object value) {
    if (value instanceof String text) {
      return text;
    } else if (value instanceof Binary bytes) {
      int start = bytes.getArrayOffset();
      return Base64.getEncoder()
          .encodeToString(Arrays.copyOfRange(bytes.getArray(), start, start + bytes.getLength()));
    } else if (value instanceof Date time) {
      return time.toInstant().toString();
    } else if (value instanceof DescribedType described) {
      return text(described.getDescribed());
    } else if (isDecimal(value)) {
      // The decoder has only the bits of these numbers.
      return null;
    }
    boolean simple =
        value instanceof Number
            || value instanceof Boolean
            || value instanceof Symbol
            || value instanceof UUID
            || (value instanceof Character c && !Character.isSurrogate(c));
    return simple ? value.toString() : null;
  }

  /** Returns a text as a JSON string. Refuses it before its escapes can fill the heap. */
  static String quote(String text) {
    if (text.length() > MessageBody.MAX_PAYLOAD_LENGTH / LONG_ESCAPE
        && text.chars().mapToLong(AmqpValues::escapedLength).sum()
            > MessageBody.MAX_PAYLOAD_LENGTH) {
      throw MessageBody.growsTooMuch();
    }
    return Payloads.quote(text);
  }

  private static int escapedLength(int character) {
    if (character >= ' ') {
      return character == '"' || character == '\\' ? 2 : 1;
    }
    return "\b\f\n\r\t".indexOf(character) >= 0 ? 2 : LONG_ESCAPE;
  }

  /**
   * @param decimals decodes decimals. If it leaves them as they are, they become null
   */
  static String json(Object value, UnaryOperator<Object> decimals) {
    StringBuilder json = new StringBuilder();
    append(json, value, decimals);
    return json.toString();
  }

  private static void append(StringBuilder json, Object encoded, UnaryOperator<Object> decimals) {
    Object value = decimals.apply(encoded);
    if (value instanceof DescribedType described) {
      append(json, described.getDescribed(), decimals);
    } else if (value instanceof Map<?, ?> map) {
      appendObject(json, map, decimals);
    } else if (value instanceof List<?> list) {
      appendArray(json, list.size(), list::get, decimals);
    } else if (value != null && value.getClass().isArray()) {
      appendArray(json, Array.getLength(value), index -> Array.get(value, index), decimals);
    } else {
      String text = text(value);
      boolean literal =
          text == null
              || value instanceof Boolean
              || (value instanceof Number number && Double.isFinite(number.doubleValue()));
      json.append(literal ? text : quote(text));
    }
    if (json.length() > MessageBody.MAX_PAYLOAD_LENGTH) {
      throw MessageBody.growsTooMuch();
    }
  }

  /** Of keys with the same text, such as 1 and "1", the first one counts. */
  private static void appendObject(
      StringBuilder json, Map<?, ?> map, UnaryOperator<Object> decimals) {
    Set<String> names = new HashSet<>();
    json.append('{');
    map.forEach(
        (key, value) -> {
          String name = String.valueOf(text(decimals.apply(key)));
          if (names.add(name)) {
            json.append(names.size() > 1 ? "," : "").append(quote(name)).append(':');
            append(json, value, decimals);
          }
        });
    json.append('}');
  }

  private static void appendArray(
      StringBuilder json, int size, IntFunction<Object> element, UnaryOperator<Object> decimals) {
    json.append('[');
    for (int i = 0; i < size; i++) {
      append(json.append(i > 0 ? "," : ""), element.apply(i), decimals);
    }
    json.append(']');
  }

  private static boolean isDecimal(Object value) {
    return value instanceof Decimal32 || value instanceof Decimal64 || value instanceof Decimal128;
  }
}

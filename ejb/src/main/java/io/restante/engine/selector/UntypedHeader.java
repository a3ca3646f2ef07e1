package io.restante.engine.selector;

import java.util.regex.Pattern;

/**
 * The value of a header from REST or a session bean. Its sender can only write texts, so the value
 * takes the type that an operator needs. Otherwise {@code amount > 100} would skip each event.
 */
record UntypedHeader(String text) {
  private static final Pattern WHOLE = Pattern.compile("[+-]?[0-9]{1,18}");
  private static final Pattern REAL =
      Pattern.compile("[+-]?[0-9]++([.][0-9]++)?([eE][+-]?[0-9]++)?");

  /** Returns a header as its text, and any other value as it is. */
  static Object asText(Object value) {
    return value instanceof UntypedHeader header ? header.text : value;
  }

  /** The same, but a header that has the form of a number is this number. */
  static Object asNumber(Object value) {
    if (!(value instanceof UntypedHeader header)) {
      return value;
    }
    if (WHOLE.matcher(header.text).matches()) {
      return Long.valueOf(header.text);
    }
    return REAL.matcher(header.text).matches() ? (Object) Double.valueOf(header.text) : header.text;
  }

  /** The same, but the headers {@code true} and {@code false} are conditions. */
  static Object asCondition(Object value) {
    return value instanceof UntypedHeader header
            && (header.text.equalsIgnoreCase("true") || header.text.equalsIgnoreCase("false"))
        ? Boolean.valueOf(header.text)
        : asText(value);
  }

  /** Returns a value for a comparison with another one. Only numbers have an order. */
  static Object forComparison(Object value, String operator, Object other) {
    if (other instanceof Number || !(operator.equals("=") || operator.equals("<>"))) {
      return asNumber(value);
    }
    return other instanceof Boolean ? asCondition(value) : asText(value);
  }
}

package io.restante.test.request;

import java.util.function.IntFunction;

/** The shapes of JSON that are expensive for a parser, each in another way. */
public enum JsonShape {
  SMALL_OBJECTS("[", i -> "{\"id\":1},", "%d]"),
  MANY_NAMES("{", i -> "\"" + Integer.toString(i, 36) + "\":0,", "\"\":%d}"),
  LONG_NAMES("{", i -> "\"" + i + "n".repeat(49_000) + "\":0,", "\"\":%d}"),
  /** One character beyond Latin-1 doubles the memory of a Java string. */
  LONG_STRING("\"€", i -> "text ".repeat(200), "%d\""),
  ESCAPES("\"€", i -> "a\\n".repeat(300), "%d\""),
  LONG_NUMBERS("[", i -> "9".repeat(999) + ",", "%d]"),
  DEEP_NESTING("[", i -> "{\"a\":[".repeat(31) + "]}".repeat(31) + ",", "%d]");

  private final String start;

  @SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
  private final IntFunction<String> part;

  private final String end;

  JsonShape(String start, IntFunction<String> part, String end) {
    this.start = start;
    this.part = part;
    this.end = end;
  }

  /** Returns a text of nearly a size. The digit is near its end. */
  public String of(int bytes, int digit) {
    StringBuilder json = new StringBuilder(bytes).append(start);
    for (int i = 0; json.length() < bytes - 50_000; i++) {
      json.append(part.apply(i));
    }
    return json.append(end.formatted(digit)).toString();
  }
}

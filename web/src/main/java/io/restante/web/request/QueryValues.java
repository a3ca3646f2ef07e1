package io.restante.web.request;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Times;
import java.time.Instant;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Values of query parameters. An absent constant or time is null. */
public final class QueryValues {
  private static final Pattern LOST_PLUS =
      Pattern.compile("(:\\d\\d(?:[.,]\\d+)?) (\\d\\d(?::?\\d\\d)?)$");

  private QueryValues() {}

  public static <E extends Enum<E>> E constant(String name, String text, Class<E> type) {
    try {
      return text == null ? null : Enum.valueOf(type, text);
    } catch (IllegalArgumentException unknown) {
      throw new ValidationFailedException(
          name, "must be one of " + Arrays.toString(type.getEnumConstants()));
    }
  }

  /** Also reads a plus sign of the offset that was not percent-encoded, and has become a space. */
  public static Instant time(String name, String text) {
    return text == null ? null : Times.parse(name, LOST_PLUS.matcher(text).replaceFirst("$1+$2"));
  }

  /**
   * Refuses values that JAX-RS would read as false, although they do not say so. Earlier releases
   * read {@code 1} as false, so it cannot mean true.
   */
  public static void requireFlag(String name, String text) {
    if (!text.equalsIgnoreCase("true") && !text.equalsIgnoreCase("false") && !text.equals("0")) {
      throw new ValidationFailedException(name, "must be true or false");
    }
  }
}

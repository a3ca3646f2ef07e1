package io.restante.web.request;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Times;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;

/** Values of query parameters. An absent constant or time is null. */
public final class QueryValues {
  private QueryValues() {}

  public static <E extends Enum<E>> E constant(String name, String text, Class<E> type) {
    try {
      return text == null ? null : Enum.valueOf(type, text);
    } catch (IllegalArgumentException unknown) {
      throw new ValidationFailedException(
          name, "must be one of " + Arrays.toString(type.getEnumConstants()));
    }
  }

  public static Instant time(String name, String text) {
    try {
      return text == null ? null : Times.require(name, Instant.parse(text));
    } catch (DateTimeParseException malformed) {
      throw new ValidationFailedException(name, "must be a time such as 2027-03-01T10:00:00Z");
    }
  }

  /** Refuses other words than {@code true} and {@code false}, which JAX-RS would read as false. */
  public static boolean flag(String name, String text) {
    if (!"true".equals(text) && !"false".equals(text)) {
      throw new ValidationFailedException(name, "must be true or false");
    }
    return Boolean.parseBoolean(text);
  }
}

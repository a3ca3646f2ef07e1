package io.restante.web.request;

import io.restante.error.ValidationFailedException;
import java.util.regex.Pattern;

/** Whole numbers in query and path parameters, read as strictly as those in bodies. */
public final class QueryNumbers {
  /** The end of a number such as {@code 30.0}. */
  private static final Pattern WHOLE = Pattern.compile("\\.0+$");

  private QueryNumbers() {}

  /**
   * Returns the number.
   *
   * @param otherwise the result if the parameter is absent
   * @throws ValidationFailedException if the parameter is not a number in the range
   */
  public static long parse(String name, String text, long otherwise, long min, long max) {
    if (text == null) {
      return otherwise;
    }
    try {
      long number = Long.parseLong(WHOLE.matcher(text).replaceFirst(""));
      if (number >= min && number <= max) {
        return number;
      }
    } catch (NumberFormatException notNumber) {
      // refused below, without repeating the value
    }
    throw new ValidationFailedException(name, "must be a whole number from " + min + " to " + max);
  }
}

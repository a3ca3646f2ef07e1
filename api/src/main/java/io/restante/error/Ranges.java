package io.restante.error;

import java.util.function.Supplier;

/**
 * The checks of the ranges of values. A later server may allow more than this release does. So the
 * Java client does not check the values of an answer.
 *
 * <p>This class is internal. It is public only because Restante's records and client are in other
 * packages. Applications create values with their constructors and builders.
 */
public final class Ranges {
  private static final ThreadLocal<Boolean> UNCHECKED = new ThreadLocal<>();

  private Ranges() {}

  /** Creates values without a check of their ranges, because a server has accepted them. */
  public static <T> T unchecked(Supplier<T> values) {
    if (UNCHECKED.get() != null) {
      return values.get();
    }
    UNCHECKED.set(true);
    try {
      return values.get();
    } finally {
      UNCHECKED.remove();
    }
  }

  /**
   * Reports a value that is out of its range.
   *
   * @throws ValidationFailedException unless the call is a part of {@link #unchecked}
   */
  public static void exceeded(String field, String rule) {
    if (UNCHECKED.get() == null) {
      throw new ValidationFailedException(field, rule);
    }
  }
}

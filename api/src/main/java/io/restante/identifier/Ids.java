package io.restante.identifier;

import io.restante.error.ValidationFailedException;

/**
 * The rule for ids and keys: message ids, ordering keys, record keys, and the ids, types and keys
 * of events. They have 1 to 128 visible ASCII characters, and are compared byte by byte. Names have
 * the narrower rule of {@link Identifiers}.
 */
public final class Ids {

  private Ids() {}

  /**
   * Returns the id if it is valid.
   *
   * @param field the name of the field, for the error
   * @throws ValidationFailedException if the id is null or not valid
   */
  public static String require(String field, String id) {
    if (!isValid(id)) {
      throw new ValidationFailedException(
          field,
          "must be 1 to %d visible ASCII characters, without spaces%s"
              .formatted(Identifiers.MAX_LENGTH, Identifiers.fault(id, Ids::isVisible)));
    }
    return id;
  }

  /** Returns true if the text is a valid id, and false for null. */
  public static boolean isValid(String id) {
    return Identifiers.consistsOf(id, Ids::isVisible);
  }

  private static boolean isVisible(int c) {
    return c > ' ' && c <= '~';
  }
}

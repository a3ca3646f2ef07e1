package io.restante.identifier;

import io.restante.error.ValidationFailedException;

/**
 * The rule for identifiers, such as the names of domains, mailboxes and queues, and message ids. An
 * identifier has 1 to 128 characters of {@code A-Z a-z 0-9} and {@code . _ - : @ + ~}. Identifiers
 * are compared byte by byte: {@code abc} and {@code ABC} are different.
 */
public final class Identifiers {
  /** The greatest length of an identifier, in characters. */
  public static final int MAX_LENGTH = 128;

  /** The domain that every installation has. */
  public static final String MAIN_DOMAIN = "main";

  private static final String RULE = "must be 1 to %d characters of A-Z a-z 0-9 and . _ - : @ + ~";

  private Identifiers() {}

  /**
   * Returns the identifier if it is valid.
   *
   * @param field the name of the field, for the error
   * @throws ValidationFailedException if the identifier is null or not valid
   */
  public static String require(String field, String identifier) {
    require(field, identifier, MAX_LENGTH);
    return identifier;
  }

  /**
   * Requires a valid identifier of at most {@code longest} characters.
   *
   * @param field the name of the field, for the error
   * @throws ValidationFailedException if the identifier is null, too long or not valid
   */
  public static void require(String field, String identifier, int longest) {
    if (!isValid(identifier) || identifier.length() > longest) {
      throw new ValidationFailedException(field, RULE.formatted(longest));
    }
  }

  /** Returns true if the text is a valid identifier, and false for null. */
  public static boolean isValid(String identifier) {
    if (identifier == null || identifier.isEmpty() || identifier.length() > MAX_LENGTH) {
      return false;
    }
    for (int i = 0; i < identifier.length(); i++) {
      if (!isAllowed(identifier.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  private static boolean isAllowed(char c) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || (c >= '0' && c <= '9')
        || "._-:@+~".indexOf(c) >= 0;
  }
}

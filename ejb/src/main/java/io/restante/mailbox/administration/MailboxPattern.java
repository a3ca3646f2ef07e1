package io.restante.mailbox.administration;

import io.restante.engine.resource.NameRange;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;

/**
 * A pattern for names of mailboxes, as in grants: a name, or a prefix and {@code *}.
 *
 * @param text the pattern as the caller wrote it
 */
public record MailboxPattern(String text) {
  private static final String ANY = "*";

  /**
   * @throws ValidationFailedException if the text is neither a name nor a prefix and {@code *}
   */
  public MailboxPattern {
    String stem = text == null ? "" : stem(text);
    if (text == null || (stem.isEmpty() ? !ANY.equals(text) : !Identifiers.isValid(stem))) {
      throw new ValidationFailedException(
          "mailboxPattern", "must be the name of a mailbox, or the beginning of a name and *");
    }
  }

  /** Returns the lowest name that can match, in the byte order of the database. */
  public String lowest() {
    return NameRange.of(text).lowest();
  }

  /** Returns the end of the range of matching names. It does not match itself. */
  public String end() {
    return NameRange.of(text).end();
  }

  private static String stem(String pattern) {
    return pattern.endsWith(ANY) ? pattern.substring(0, pattern.length() - 1) : pattern;
  }
}

package io.restante.access.service;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.mailbox.MailboxAddress;
import io.restante.platform.keys.Sha256;
import java.util.HexFormat;
import java.util.List;

/**
 * The access that an enrolment asks for a device.
 *
 * @param subject null keeps the subject
 * @param submitTo names of mailboxes, or prefixes with {@code *}. Null keeps the patterns
 */
public record DeviceAccess(
    MailboxAddress address, String subject, List<String> submitTo, boolean issueToken) {

  static final String NAME_PREFIX = "device:";
  private static final int MAX_PATTERNS = 100;

  /**
   * @throws ValidationFailedException if a component is malformed
   */
  public DeviceAccess {
    Identifiers.requireNewName("name", address.mailbox());
    if (subject != null) {
      Principal.requireSubject(subject);
    }
    if (submitTo != null) {
      if (submitTo.size() > MAX_PATTERNS) {
        throw new ValidationFailedException(
            "submitTo",
            "must have at most " + MAX_PATTERNS + " items. Use a prefix such as team-*");
      }
      for (int i = 0; i < submitTo.size(); i++) {
        requirePattern("submitTo[" + i + "]", submitTo.get(i));
      }
      submitTo = submitTo.stream().distinct().toList();
    }
  }

  public String name() {
    return address.mailbox();
  }

  /**
   * Returns a name that no other device of the instance gets. The readable form has a second colon,
   * which ends the domain. The hashed form has none.
   */
  String principalName() {
    String readable = NAME_PREFIX + address.domain() + ":" + name();
    return readable.length() <= Identifiers.MAX_LENGTH && !address.domain().contains(":")
        ? readable
        : NAME_PREFIX + HexFormat.of().formatHex(Sha256.of(address.domain() + "/" + name()));
  }

  private static void requirePattern(String field, String pattern) {
    boolean valid =
        pattern != null
            && (pattern.equals("*") || Identifiers.isValid(pattern.replaceFirst("[*]\\z", "")));
    if (!valid) {
      throw new ValidationFailedException(
          field,
          "must be the name of a mailbox such as bob, or a prefix such as team-*"
              + (pattern == null ? "" : ". It is " + Identifiers.quote(pattern)));
    }
  }
}

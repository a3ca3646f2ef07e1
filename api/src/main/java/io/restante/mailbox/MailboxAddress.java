package io.restante.mailbox;

import io.restante.identifier.Address;
import io.restante.identifier.Identifiers;

/**
 * The address of a mailbox.
 *
 * @param domain the name of the domain
 * @param mailbox the name of the mailbox in the domain
 */
public record MailboxAddress(String domain, String mailbox) implements Address {
  public MailboxAddress {
    Identifiers.require("domain", domain);
    Identifiers.require("mailbox", mailbox);
  }

  /** Returns the name of the mailbox in grants, such as {@code mailboxes/bob}. */
  @Override
  public String resource() {
    return "mailboxes/" + mailbox;
  }

  /** Returns the address of a mailbox in the domain {@code main}. */
  public static MailboxAddress of(String mailbox) {
    return new MailboxAddress(Identifiers.MAIN_DOMAIN, mailbox);
  }
}

package io.restante.web.call;

import io.restante.mailbox.MailboxAddress;
import jakarta.ws.rs.PathParam;

/** A request for a mailbox. */
public class MailboxCall extends Call {
  @PathParam("mailbox")
  private String mailbox;

  /** Returns the address, or refuses names that are not valid. */
  public MailboxAddress address() {
    return new MailboxAddress(domain(), mailbox);
  }
}

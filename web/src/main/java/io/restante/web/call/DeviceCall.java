package io.restante.web.call;

import io.restante.identifier.Identifiers;
import io.restante.mailbox.MailboxAddress;
import jakarta.ws.rs.PathParam;

/** A request for a device. */
public class DeviceCall extends Call {

  @PathParam("device")
  private String device;

  /** Returns the address of the device and its mailbox, or refuses names that are not valid. */
  public MailboxAddress address() {
    return new MailboxAddress(domain(), Identifiers.require("device", device));
  }
}

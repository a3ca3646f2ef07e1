package io.restante.mailbox.service;

import io.restante.access.service.DevicePrincipals;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.mailbox.store.Mailbox;
import io.restante.mailbox.store.MailboxStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Notes in a mailbox that it has a forward, in the caller's transaction. Checks no grant. */
@ApplicationScoped
public class ForwardFlag {
  @Inject private MailboxStore mailboxes;
  @Inject private DevicePrincipals devices;

  /**
   * Locks a mailbox, and sets its flag.
   *
   * @throws RestanteException CONFLICT if the mailbox cannot have a forward
   */
  public void set(long mailboxId) {
    Mailbox mailbox = lock(mailboxId);
    if (devices
        .find(mailbox.domainId(), mailbox.name())
        .filter(device -> device.mailboxId() == mailboxId)
        .isPresent()) {
      throw new RestanteException(
          ErrorCode.CONFLICT,
          "The mailbox belongs to a device, which would no longer get its envelopes. Forward the mailbox to which the devices submit.");
    }
    mailbox.setForwarded(true);
  }

  /** Locks a mailbox, and clears its flag. */
  public void clear(long mailboxId) {
    lock(mailboxId).setForwarded(false);
  }

  private Mailbox lock(long mailboxId) {
    return mailboxes.lockToChange(mailboxId).orElseThrow(NotFoundException::new);
  }
}

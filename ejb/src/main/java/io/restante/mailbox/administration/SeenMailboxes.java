package io.restante.mailbox.administration;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.service.MailboxService;
import io.restante.mailbox.store.MailboxStore;
import io.restante.platform.precondition.Precondition;
import io.restante.platform.precondition.SettingsTag;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Optional;

/**
 * Finds the mailbox that an administrator has seen. A sequence alone does not name an envelope,
 * because the sequences of a device begin again after its erasure.
 */
@Dependent
class SeenMailboxes {
  private final AccessControl access;
  private final MailboxStore store;
  private final MailboxService mailboxes;

  @Inject
  SeenMailboxes(AccessControl access, MailboxStore store, MailboxService mailboxes) {
    this.access = access;
    this.store = store;
    this.mailboxes = mailboxes;
  }

  /** Returns the id of a mailbox that meets the precondition. Locks nothing. */
  long requireId(Caller caller, MailboxAddress address, Precondition precondition) {
    access.require(caller, Capability.ADMIN, address);
    // The id is read first, so it cannot belong to a successor of the mailbox that is checked.
    long id = store.requireId(address);
    precondition.require(
        "mailbox", () -> Optional.of(SettingsTag.of(mailboxes.get(caller, address).state())));
    return id;
  }
}

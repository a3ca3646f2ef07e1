package io.restante.access.service;

import io.restante.mailbox.DeviceState;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.MailboxState;
import java.util.List;

/** The principal of an enrolled device, with its grants and the id of its mailbox. */
public final class EnrolledDevice {

  final Principal principal;
  final List<Grant> grants;
  private final long mailboxId;

  EnrolledDevice(Principal principal, List<Grant> grants, long mailboxId) {
    this.principal = principal;
    this.grants = grants;
    this.mailboxId = mailboxId;
  }

  /** Returns the id of the mailbox that the enrolment has created. It may have been deleted. */
  public long mailboxId() {
    return mailboxId;
  }

  /** Returns the state of the device. Its mailbox is null if it was deleted. */
  public DeviceState state(MailboxAddress address, MailboxState mailbox) {
    PrincipalState state = principal.state();
    return new DeviceState(
        address,
        state.principalId(),
        state.subject(),
        DeviceGrants.patterns(address.domain(), grants),
        mailbox,
        state.createdAt(),
        state.disabledAt(),
        state.erasingSince());
  }
}

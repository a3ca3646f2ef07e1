package io.restante.mailbox;

import java.time.Instant;
import java.util.List;

/**
 * An enrolled device: a mailbox, and the principal that receives from it.
 *
 * @param address the domain and the name of the device, which are also those of its mailbox
 * @param principalId the id of its principal. Receivers see it as the sender of envelopes
 * @param subject the subject in its tokens of the identity provider, or null
 * @param submitTo the mailboxes of the domain to which it may submit, sorted: names, or prefixes
 *     such as {@code team-*}
 * @param mailbox its mailbox, or null if the mailbox was deleted
 * @param createdAt the time of the first enrolment
 * @param disabledAt when its principal was disabled, or null
 * @param erasingSince when its erasure began, or null
 */
public record DeviceState(
    MailboxAddress address,
    String principalId,
    String subject,
    List<String> submitTo,
    MailboxState mailbox,
    Instant createdAt,
    Instant disabledAt,
    Instant erasingSince) {

  /** Copies the list. */
  public DeviceState {
    submitTo = List.copyOf(submitTo);
  }
}

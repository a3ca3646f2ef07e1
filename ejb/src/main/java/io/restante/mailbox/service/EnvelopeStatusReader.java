package io.restante.mailbox.service;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.EnvelopeStatus;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.status.EnvelopeStatusStore;
import io.restante.platform.time.ForExpiry;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/**
 * Tells a caller what became of an envelope. It takes no locks, and reads in the caller's
 * transaction, if there is one.
 *
 * <p>Without {@code mailbox:inspect}, a sender finds only its own envelopes whose outcome is
 * visible. All others give the same result as an envelope that never existed.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
public class EnvelopeStatusReader {
  @Inject private AccessControl access;
  @Inject private EnvelopeStatusStore store;
  @Inject @ForExpiry private Clock clock;

  /**
   * Returns the status of an envelope, if it is known and the caller may see it.
   *
   * @param sender the id of the sender, or null for the caller
   */
  public Optional<EnvelopeStatus> find(
      Caller caller, MailboxAddress mailbox, String messageId, String sender) {
    access.requireAny(
        caller, List.of(Capability.MAILBOX_INSPECT, Capability.MAILBOX_SUBMIT), mailbox);
    EnvelopeIdentity envelope =
        new EnvelopeIdentity(
            sender == null ? caller.principalId() : SenderIds.require(sender), messageId);
    // Not even the duration of the request may depend on the envelopes of another sender.
    if (!envelope.sender().equals(caller.principalId()) && !mayInspect(caller, mailbox)) {
      return Optional.empty();
    }
    return store
        .find(mailbox, envelope, clock.instant())
        .filter(status -> mayInspect(caller, mailbox) || isShownToSender(caller, status));
  }

  private boolean mayInspect(Caller caller, MailboxAddress mailbox) {
    return access.allows(caller, Capability.MAILBOX_INSPECT, mailbox);
  }

  private static boolean isShownToSender(Caller caller, EnvelopeStatus status) {
    return status.outcomeVisible() && status.sender().equals(caller.principalId());
  }
}

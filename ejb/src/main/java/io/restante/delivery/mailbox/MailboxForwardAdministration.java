package io.restante.delivery.mailbox;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.engine.resource.UpsertResult;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.service.ForwardFlag;
import io.restante.mailbox.store.MailboxStore;
import io.restante.platform.precondition.Precondition;
import io.restante.queue.QueueAddress;
import io.restante.queue.store.QueueStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;

/**
 * Sets, shows and deletes the forwards of mailboxes. A change locks the mailbox and then its
 * forward, and commits with its audit entry.
 */
@Stateless
public class MailboxForwardAdministration {
  @Inject private MailboxForwardStore store;
  @Inject private MailboxStore mailboxes;
  @Inject private QueueStore queues;
  @Inject private ForwardFlag flag;
  @Inject private AccessControl access;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;

  /** Creates or replaces a forward, which then runs as the caller. */
  public UpsertResult<MailboxForwardState> put(
      Caller caller,
      MailboxAddress address,
      MailboxForwardSettings settings,
      Precondition precondition) {
    long mailboxId = requireManager(caller, address);
    requireGrants(caller, address, settings);
    flag.set(mailboxId);
    Optional<MailboxForwardState> present = present(mailboxId, precondition);
    store.put(mailboxId, settings, caller, clock.instant());
    audit.record(
        entry(caller, present.isEmpty() ? "forward.create" : "forward.change", address)
            .withDetail("to " + settings.queue() + (settings.deviceNames() ? ", deviceNames" : ""))
            .withChanges(present.map(MailboxForwardState::settings).orElse(settings), settings));
    return new UpsertResult<>(store.state(mailboxId).orElseThrow(), present.isEmpty());
  }

  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public MailboxForwardState get(Caller caller, MailboxAddress address) {
    return store
        .state(requireManager(caller, address))
        .orElseThrow(MailboxForwardAdministration::noForward);
  }

  /** Deletes a forward. No envelope is forwarded after the commit. */
  public void delete(Caller caller, MailboxAddress address, Precondition precondition) {
    long mailboxId = requireManager(caller, address);
    flag.clear(mailboxId);
    if (present(mailboxId, precondition).isEmpty()) {
      throw noForward();
    }
    store.delete(mailboxId);
    audit.record(entry(caller, "forward.delete", address));
  }

  private long requireManager(Caller caller, MailboxAddress address) {
    access.require(caller, Capability.MAILBOX_MANAGE, address);
    return mailboxes.requireId(address);
  }

  private void requireGrants(
      Caller caller, MailboxAddress address, MailboxForwardSettings settings) {
    access.requireAlso(
        caller, Capability.MAILBOX_RECEIVE, address, "The forward receives in your name.");
    if (settings.deviceNames()) {
      access.requireAlso(
          caller, Capability.ADMIN, address, "deviceNames discloses the names of senders.");
    }
    QueueAddress queue = new QueueAddress(address.domain(), settings.queue());
    access.require(caller, Capability.QUEUE_ENQUEUE, queue);
    if (queues.find(queue).isEmpty()) {
      throw NotFoundException.without("domain", "queue with this name");
    }
  }

  private Optional<MailboxForwardState> present(long lockedId, Precondition precondition) {
    Optional<MailboxForwardState> present = store.state(lockedId);
    precondition.require("forward", () -> present.map(MailboxForwardState::etag));
    return present;
  }

  private static RestanteException noForward() {
    return NotFoundException.without("mailbox", "forward");
  }

  private static AuditEntry entry(Caller caller, String action, MailboxAddress address) {
    return AuditEntry.of(caller.principalId(), action).on(address);
  }
}

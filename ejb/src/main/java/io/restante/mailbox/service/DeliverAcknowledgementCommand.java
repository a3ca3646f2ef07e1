package io.restante.mailbox.service;

import io.restante.engine.command.Command;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.mailbox.store.Identity;
import io.restante.mailbox.store.Mailbox;
import java.util.Collection;
import java.util.List;

/**
 * A command that stores an acknowledgement in the mailbox of the sender that asked for it, and
 * marks the outbox event as done, in one transaction.
 *
 * <ul>
 *   <li>If the event is already done, the command does nothing.
 *   <li>If the mailbox was deleted, the event is done without an envelope.
 *   <li>If the same acknowledgement is still in the mailbox, it is not stored twice.
 *   <li>If the same acknowledgement was finalized before, it is stored again. The sender has
 *       submitted the envelope again, so it does not know the outcome.
 * </ul>
 */
record DeliverAcknowledgementCommand(long eventId, AcknowledgementOutboxEvent acknowledgement)
    implements Command<Boolean> {
  @Override
  public Collection<ResourceId> resources() {
    return List.of(ResourceKind.MAILBOX.resource(acknowledgement.target()));
  }

  @Override
  public void declare(UnitOfWork work) {
    work.expectEvent(eventId);
    LockedMailboxes.of(work).expectNew(acknowledgement.identity(), 0);
  }

  /** Returns true if an envelope was stored. */
  @Override
  public Boolean execute(UnitOfWork work) {
    LockedMailboxes mailboxes = LockedMailboxes.of(work);
    if (!work.isOpen(eventId)) {
      return false;
    }
    boolean stored = mailboxes.exists(acknowledgement.target()) && store(mailboxes);
    work.finish(eventId);
    return stored;
  }

  private boolean store(LockedMailboxes mailboxes) {
    Mailbox target = mailboxes.mailbox(acknowledgement.target());
    Identity identity = acknowledgement.identity();
    if (mailboxes.pending(identity).isPresent() || mailboxes.quarantined(identity).isPresent()) {
      return false;
    }
    mailboxes.requireRoom(target, acknowledgement.draft(), () -> mailboxes.domainOf(target));
    mailboxes.tombstone(identity).ifPresent(mailboxes::forget);
    mailboxes.accept(target, acknowledgement.draft());
    return true;
  }
}

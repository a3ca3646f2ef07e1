package io.restante.mailbox.service;

import io.restante.engine.command.Command;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.mailbox.store.EnvelopeDraft;
import io.restante.mailbox.store.Identity;
import io.restante.mailbox.store.Mailbox;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A command that stores an acknowledgement in the mailbox of the sender that asked for it, and
 * marks the outbox event as done, in one transaction.
 *
 * <ul>
 *   <li>If the event is already done, the command does nothing.
 *   <li>If the mailbox was deleted, the event is done without an envelope.
 *   <li>If the mailbox is full, the command does nothing, and the event stays open.
 *   <li>If the same acknowledgement is still in the mailbox, it is not stored twice.
 *   <li>If the same acknowledgement was finalized before, it is stored again. The sender has
 *       submitted the envelope again, so it does not know the outcome.
 * </ul>
 */
record DeliverAcknowledgementCommand(long eventId, AcknowledgementOutboxEvent acknowledgement)
    implements Command<Optional<DeliverAcknowledgementCommand.Full>> {
  /**
   * The mailbox has no room.
   *
   * @param timeToLive how long the acknowledgement would have stayed there, or null for ever
   */
  record Full(Duration timeToLive) {}

  @Override
  public Collection<ResourceId> resources() {
    return List.of(ResourceKind.MAILBOX.resource(acknowledgement.target()));
  }

  @Override
  public void declare(UnitOfWork work) {
    work.expectEvent(eventId);
    LockedMailboxes.of(work).expectNew(acknowledgement.identity(), 0);
  }

  /** Returns nothing if the event is done. */
  @Override
  public Optional<Full> execute(UnitOfWork work) {
    LockedMailboxes mailboxes = LockedMailboxes.of(work);
    if (!work.isOpen(eventId)) {
      return Optional.empty();
    }
    Optional<Full> full =
        mailboxes.exists(acknowledgement.target()) ? store(mailboxes) : Optional.empty();
    if (full.isEmpty()) {
      work.finish(eventId);
    }
    return full;
  }

  private Optional<Full> store(LockedMailboxes mailboxes) {
    Mailbox target = mailboxes.mailbox(acknowledgement.target());
    Identity identity = acknowledgement.identity();
    if (mailboxes.pending(identity).isPresent() || mailboxes.quarantined(identity).isPresent()) {
      return Optional.empty();
    }
    EnvelopeDraft draft = acknowledgement.draft();
    try {
      mailboxes.requireRoom(target, draft, draft.room(), () -> mailboxes.domainOf(target));
    } catch (RestanteException refusal) {
      if (refusal.code() != ErrorCode.MAILBOX_FULL) {
        throw refusal;
      }
      return Optional.of(new Full(target.defaultTimeToLive(mailboxes.config().maxTtl())));
    }
    mailboxes.tombstone(identity).ifPresent(mailboxes::forget);
    mailboxes.accept(target, draft);
    return Optional.empty();
  }
}

package io.restante.mailbox.service;

import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.command.prepared.CommitPart;
import io.restante.engine.command.prepared.PendingWrite;
import io.restante.engine.prepared.PreparedPartRow;
import io.restante.engine.prepared.RecoveryFacts;
import io.restante.engine.prepared.SendReservations;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.mailbox.EnvelopeKind;
import io.restante.mailbox.store.EnvelopeDraft;
import io.restante.mailbox.store.EnvelopeEncryption;
import io.restante.mailbox.store.Identity;
import io.restante.mailbox.store.OutcomeTracking;
import io.restante.mailbox.store.StoredBody;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Optional;

/**
 * Makes a send to a mailbox take effect only if the application's transaction commits (logging last
 * resource). Checks the message (envelope) in the prepare phase, converts it to a row and back, and
 * stores it in the mailbox after the decision to commit.
 */
@ApplicationScoped
public class PreparedEnvelopes implements CommitPart.Reader {
  /**
   * @param submit a command of {@link EnvelopeCommands} for one envelope
   */
  public static PendingWrite of(ItemsCommand<?> submit) {
    return new NewEnvelope((SubmitCommand) submit);
  }

  @Override
  public ResourceKind kind() {
    return ResourceKind.MAILBOX;
  }

  @Override
  public List<CommitPart> read(long resourceId, List<PreparedPartRow> rows) {
    return rows.stream().map(PreparedEnvelopes::part).toList();
  }

  private static CommitPart part(PreparedPartRow row) {
    RecoveryFacts facts = row.facts();
    return new Submitted(
        row.resource(),
        new EnvelopeDraft(
            facts.text(1),
            facts.text(2),
            EnvelopeKind.MESSAGE,
            new StoredBody(
                row.body().bytes(), row.body().encryptionKey(), facts.digest(0), row.bytes()),
            facts.get(3, Integer::valueOf),
            facts.text(4),
            facts.get(5, Long::valueOf),
            facts.get(6, Long::valueOf),
            !"false".equals(facts.text(7)),
            "true".equals(facts.text(8))
                ? new OutcomeTracking(facts.get(9, Long::valueOf), facts.text(10))
                : null),
        row.body().purpose());
  }

  private record NewEnvelope(SubmitCommand command) implements PendingWrite {
    @Override
    public void declare(UnitOfWork work) {
      command.declare(work);
    }

    @Override
    public Optional<CommitPart> check(UnitOfWork work, List<CommitPart> before) {
      LockedMailboxes mailboxes = LockedMailboxes.of(work);
      SubmitCommand.Item item = command.items().get(0);
      if (command.duplicate(mailboxes, item).isPresent()) {
        return Optional.empty();
      }
      EnvelopeDraft draft = command.draft(mailboxes, item);
      // The whole size, because the envelope that it replaces may be gone at the finish.
      mailboxes.requireRoom(mailboxes.mailbox(item.mailboxId()), draft, draft.room(), item::domain);
      return Optional.of(
          new Submitted(
              ResourceKind.MAILBOX.resource(item.mailboxId()),
              draft,
              EnvelopeEncryption.purpose(
                  item.submission().mailbox(), draft.sender(), draft.messageId())));
    }
  }

  private record Submitted(ResourceId resource, EnvelopeDraft draft, String purpose)
      implements CommitPart.Send {
    @Override
    public Claim claim() {
      return new Claim(
          new Identity(resource.id(), draft.sender(), draft.messageId()).inMailbox(),
          draft.body().digest(),
          draft.sender(),
          draft.body().length());
    }

    @Override
    public PreparedPartRow row() {
      StoredBody body = draft.body();
      OutcomeTracking tracking = draft.tracking();
      return new PreparedPartRow(
          resource,
          null,
          claim().itemId(),
          body.length(),
          RecoveryFacts.of(
              body.digest(),
              draft.sender(),
              draft.messageId(),
              draft.protocolVersion(),
              draft.contentType(),
              draft.ttlSeconds(),
              draft.acknowledgeTo(),
              draft.wake(),
              tracking != null,
              tracking == null ? null : tracking.reportTo(),
              tracking == null ? null : tracking.replaceKey()),
          new PreparedPartRow.Body(purpose, body.encryptionKey(), body.bytes()));
    }

    @Override
    public void declare(UnitOfWork work) {
      draft.replaceKey(resource.id()).ifPresent(LockedMailboxes.of(work)::expectReplacing);
    }

    @Override
    public SendReservations reservations(UnitOfWork work) {
      return LockedMailboxes.of(work).mailbox(resource.id()).reservations();
    }

    @Override
    public void store(UnitOfWork work) {
      LockedMailboxes mailboxes = LockedMailboxes.of(work);
      mailboxes.accept(mailboxes.mailbox(resource.id()), draft);
    }
  }
}

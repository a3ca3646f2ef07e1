package io.restante.mailbox.service;

import io.restante.access.audit.AuditEntry;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.mailbox.Submission;
import io.restante.mailbox.SubmitReceipt;
import io.restante.mailbox.store.EnvelopeDraft;
import io.restante.mailbox.store.EnvelopeHead;
import io.restante.mailbox.store.Identity;
import io.restante.mailbox.store.Mailbox;
import io.restante.mailbox.store.OutcomeTracking;
import io.restante.mailbox.store.ReplaceKey;
import io.restante.mailbox.store.StoredBody;
import io.restante.mailbox.store.Tombstone;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** A command that submits envelopes of one sender. Each has its own result. */
record SubmitCommand(
    String sender,
    String requestId,
    List<Item> items,
    ItemOrder order,
    Optional<ReplayOptions<List<RequestDecision<SubmitReceipt>>>> replay)
    implements ItemsCommand<SubmitReceipt> {
  private static final int OVERHEAD = 512;

  /**
   * One envelope.
   *
   * @param submission null if the envelope is refused
   * @param body the body as it will be stored, or null if the envelope is refused
   * @param acknowledgeTo the id of the mailbox that receives the acknowledgement, or null
   * @param reportTo the id of the queue that receives the report, or null
   * @param refusal why the envelope was refused before the transaction, or null. With a submission,
   *     the refusal holds only if the envelope is no duplicate
   */
  record Item(
      long mailboxId,
      Submission submission,
      StoredBody body,
      Long acknowledgeTo,
      Long reportTo,
      RestanteException refusal) {
    static Item refused(RestanteException refusal) {
      return new Item(0, null, null, null, null, refusal);
    }

    String domain() {
      return submission.mailbox().domain();
    }

    private boolean isUndecided() {
      return submission != null;
    }

    private long bytes() {
      return isUndecided() ? OVERHEAD + body.memory() : OVERHEAD;
    }
  }

  SubmitCommand inOrder(ItemOrder wanted) {
    return new SubmitCommand(sender, requestId, items, wanted, replay);
  }

  @Override
  public RequestSize size() {
    return new RequestSize(items.size(), items.stream().mapToLong(Item::bytes).sum());
  }

  @Override
  public Collection<ResourceId> resources() {
    return items.stream()
        .filter(Item::isUndecided)
        .map(item -> ResourceKind.MAILBOX.resource(item.mailboxId()))
        .toList();
  }

  @Override
  public void declare(UnitOfWork work) {
    LockedMailboxes mailboxes = LockedMailboxes.of(work);
    items.stream().filter(Item::isUndecided).forEach(item -> declare(mailboxes, item));
  }

  private void declare(LockedMailboxes mailboxes, Item item) {
    mailboxes.expectSubmitted(identity(item), item.body().length());
    mailboxes.acknowledgeTo().expect(item.acknowledgeTo());
    mailboxes.reportTo().expect(item.reportTo());
    if (item.submission().replaceKey() != null) {
      mailboxes.expectReplacing(
          new ReplaceKey(item.mailboxId(), sender, item.submission().replaceKey()));
    }
  }

  @Override
  public boolean usesDeleted(UnitOfWork work) {
    LockedMailboxes mailboxes = LockedMailboxes.of(work);
    return ItemsCommand.super.usesDeleted(work)
        || items.stream()
            .anyMatch(
                item ->
                    mailboxes.acknowledgeTo().isDeleted(item.acknowledgeTo())
                        || mailboxes.reportTo().isDeleted(item.reportTo()));
  }

  @Override
  public List<RequestDecision<SubmitReceipt>> refusals() {
    return order.decide(items, item -> RequestDecision.refused(item.refusal()));
  }

  @Override
  public List<RequestDecision<SubmitReceipt>> execute(UnitOfWork work) {
    LockedMailboxes mailboxes = LockedMailboxes.of(work);
    boolean isBroadcast = isBroadcast();
    List<RequestDecision<SubmitReceipt>> outcome =
        order.decide(
            items, item -> RequestDecision.from(() -> decide(mailboxes, item, isBroadcast)));
    auditConflicts(outcome, work);
    return outcome;
  }

  @Override
  public boolean isDecided(List<RequestDecision<SubmitReceipt>> outcome) {
    return outcome.stream().allMatch(RequestDecision::isFinal);
  }

  /**
   * Audits each submit that uses a known messageId for another body. That is a mistake, or an
   * attack.
   */
  private void auditConflicts(List<RequestDecision<SubmitReceipt>> outcome, UnitOfWork work) {
    IntStream.range(0, items.size())
        .filter(i -> isConflict(outcome.get(i).refusal()))
        .mapToObj(i -> items.get(i).submission().mailbox())
        .map(
            mailbox ->
                AuditEntry.of(sender, "mailbox.submit")
                    .on(mailbox)
                    .withOutcome(ErrorCode.MESSAGE_ID_CONFLICT.name())
                    .during(requestId))
        .forEach(work::audit);
  }

  private static boolean isConflict(RestanteException refusal) {
    return refusal != null && refusal.code() == ErrorCode.MESSAGE_ID_CONFLICT;
  }

  private boolean isBroadcast() {
    int most = WakeUpIntents.MAX_MAILBOXES_OF_FIRST_CLASS;
    return items.size() > most && Set.copyOf(resources()).size() > most;
  }

  private SubmitReceipt decide(LockedMailboxes mailboxes, Item item, boolean isBroadcast) {
    if (!item.isUndecided()) {
      throw item.refusal();
    }
    Mailbox mailbox = mailboxes.mailbox(item.mailboxId());
    return duplicate(mailboxes, item)
        .orElseGet(() -> receipt(mailbox, accept(mailboxes, item, isBroadcast), false));
  }

  private EnvelopeHead accept(LockedMailboxes mailboxes, Item item, boolean isBroadcast) {
    Mailbox mailbox = mailboxes.mailbox(item.mailboxId());
    EnvelopeDraft draft = draft(mailboxes, item);
    // A prepared envelope replaces at its finish, so it would replace this later one.
    if (item.submission().replaceKey() != null
        && mailbox.reservations().ofKey(sender).messages() > 0) {
      throw new RestanteException(
          ErrorCode.UNAVAILABLE,
          "An earlier transaction of yours is still sending to this mailbox. Nothing was changed. Try again.",
          Duration.ofSeconds(1));
    }
    mailboxes.requireRoom(mailbox, draft, mailboxes.addedRoom(mailbox, draft), item::domain);
    return mailboxes.accept(mailbox, draft, isBroadcast);
  }

  /** Returns the receipt of an earlier submit, also if the envelope would be refused now. */
  Optional<SubmitReceipt> duplicate(LockedMailboxes mailboxes, Item item) {
    Mailbox mailbox = mailboxes.mailbox(item.mailboxId());
    Identity identity = identity(item);
    Optional<EnvelopeHead> pending =
        mailboxes.pending(identity).or(() -> mailboxes.quarantined(identity));
    if (pending.isPresent()) {
      EnvelopeHead head = pending.get();
      requireSame(head.digest(), item);
      return Optional.of(receipt(mailbox, head, true));
    }
    Optional<Tombstone> tombstone = mailboxes.tombstone(identity);
    if (tombstone.isPresent()) {
      requireSame(tombstone.get().digest(), item);
      mailboxes.acknowledge(tombstone.get());
      return Optional.of(receipt(mailbox, tombstone.get()));
    }
    return Optional.empty();
  }

  /** Returns a new envelope, if the settings allow it. The caller checks the room. */
  EnvelopeDraft draft(LockedMailboxes mailboxes, Item item) {
    Mailbox mailbox = mailboxes.mailbox(item.mailboxId());
    if (item.refusal() != null) {
      throw item.refusal();
    }
    mailbox.requireAcceptable(item.submission(), mailboxes.config());
    if (mailboxes.acknowledgeTo().isDeleted(item.acknowledgeTo())) {
      throw new RestanteException(
          ErrorCode.UNAVAILABLE,
          "The mailbox of acknowledgeTo was deleted just now. Nothing was changed. Try again.");
    }
    if (mailboxes.reportTo().isDeleted(item.reportTo())) {
      throw new RestanteException(
          ErrorCode.UNAVAILABLE,
          "The queue of reportTo was deleted just now. Nothing was changed. Try again.");
    }
    mailboxes.requireFree(identity(item));
    mailbox.requireCanFit(item.body().length());
    mailboxes.forwardLimits().require(mailbox, item.submission());
    OutcomeTracking tracking =
        mailbox.showsOutcomes()
            ? new OutcomeTracking(item.reportTo(), item.submission().replaceKey())
            : null;
    return EnvelopeDraft.of(sender, item.submission(), item.body(), item.acknowledgeTo(), tracking);
  }

  private Identity identity(Item item) {
    return new Identity(item.mailboxId(), sender, item.submission().messageId());
  }

  private static void requireSame(byte[] digest, Item item) {
    if (!item.body().digest().matches(digest)) {
      throw new RestanteException(
          ErrorCode.MESSAGE_ID_CONFLICT,
          "You have used this messageId for another body. Use a new one.");
    }
  }

  private static SubmitReceipt receipt(Mailbox mailbox, EnvelopeHead head, boolean duplicate) {
    return new SubmitReceipt(
        head.messageId(),
        head.acceptedAt(),
        head.expiresAt(),
        duplicate,
        head.outcomeVisible() || mailbox.showsState(head.stateVisible())
            ? SubmitReceipt.State.PENDING
            : null,
        acknowledger(mailbox, head.sender(), head.acknowledgeTo()));
  }

  private static SubmitReceipt receipt(Mailbox mailbox, Tombstone tombstone) {
    return new SubmitReceipt(
        tombstone.identity().messageId(),
        tombstone.acceptedAt(),
        tombstone.expiresAt(),
        true,
        state(mailbox, tombstone),
        acknowledger(mailbox, tombstone.identity().sender(), tombstone.acknowledgeTo()));
  }

  /** FINALIZED ends the retries of a sender, so only the recipient's decision may show it. */
  private static SubmitReceipt.State state(Mailbox mailbox, Tombstone tombstone) {
    if (tombstone.outcome() == null) {
      return mailbox.showsState(tombstone.stateVisible()) ? SubmitReceipt.State.FINALIZED : null;
    }
    return switch (tombstone.outcome()) {
      case ACKNOWLEDGED, DISCARDED -> SubmitReceipt.State.FINALIZED;
      case REPLACED -> SubmitReceipt.State.REPLACED;
      case EXPIRED -> SubmitReceipt.State.EXPIRED;
    };
  }

  private static String acknowledger(Mailbox mailbox, String sender, Long acknowledgeTo) {
    return acknowledgeTo != null && mailbox.sendsAcknowledgements()
        ? mailbox.acknowledgerTo(sender)
        : null;
  }
}

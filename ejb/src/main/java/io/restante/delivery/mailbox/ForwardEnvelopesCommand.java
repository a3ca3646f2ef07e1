package io.restante.delivery.mailbox;

import io.restante.engine.command.Command;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.mailbox.service.ForwardedMessage;
import io.restante.mailbox.service.LockedMailboxes;
import io.restante.mailbox.store.EnvelopeHead;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.dispatch.DispatchState;
import io.restante.queue.EnqueueReceipt;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Stores envelopes of one mailbox as messages, and commits them. It leaves out those that another
 * node or a receiver has finalized since they were read.
 *
 * <p>It locks the mailbox and the counters of the queue, in the order of {@link ResourceId}. All
 * changes are one commit, so a crash leaves for each envelope either the envelope or its message.
 *
 * @param items by ascending sequence
 */
record ForwardEnvelopesCommand(long mailboxId, List<Item> items)
    implements Command<ForwardEnvelopesCommand.Outcome> {

  /** An envelope, and the send of its message or the reason why there is none. */
  record Item(EnvelopeHead envelope, RequestDecision<Send> send) {}

  /** The command that sends one message, with the id and the size of this message. */
  record Send(ItemsCommand<EnqueueReceipt> command, String messageId, int bytes) {

    ForwardedMessage from(EnvelopeHead envelope) {
      long queueId = command.resources().iterator().next().id();
      return new ForwardedMessage(
          envelope.mailboxId(), queueId, envelope.sender(), messageId, bytes);
    }
  }

  /**
   * @param stuck the senders with an envelope that the queue never takes as it is, and the reason
   * @param refusal why the queue takes no further message now, or null
   */
  record Outcome(int forwarded, Map<String, ErrorCode> stuck, ErrorCode refusal) {
    static final Outcome NOTHING = refused(null);

    static Outcome refused(ErrorCode refusal) {
      return new Outcome(0, Map.of(), refusal);
    }
  }

  @Override
  public Optional<RestanteException> refusalIn(DispatchState state) {
    return state == DispatchState.PAUSED
        ? Optional.of(DispatchGate.paused())
        : Command.super.refusalIn(state);
  }

  @Override
  public Collection<ResourceId> resources() {
    return Stream.concat(
            Stream.of(ResourceKind.MAILBOX.resource(mailboxId)),
            sends().flatMap(send -> send.resources().stream()))
        .distinct()
        .toList();
  }

  @Override
  public RequestSize size() {
    return new RequestSize(items.size(), sends().mapToLong(send -> send.size().bytes()).sum());
  }

  @Override
  public boolean isLarge() {
    return sends().anyMatch(Command::isLarge);
  }

  @Override
  public void declare(UnitOfWork work) {
    LockedMailboxes mailboxes = LockedMailboxes.of(work);
    items.forEach(item -> mailboxes.expect(item.envelope().identity()));
    sends().forEach(send -> send.declare(work));
  }

  @Override
  public Outcome execute(UnitOfWork work) {
    LockedMailboxes mailboxes = LockedMailboxes.of(work);
    if (!mailboxes.isForwarded(mailboxId)) {
      return Outcome.NOTHING;
    }
    Map<String, ErrorCode> stuck = new HashMap<>();
    int forwarded = 0;
    for (Item item : items) {
      EnvelopeHead envelope = item.envelope();
      if (stuck.containsKey(envelope.sender()) || !mailboxes.isPending(envelope)) {
        continue;
      }
      RestanteException refusal =
          item.send().then(send -> send.command().execute(work).getFirst().require()).refusal();
      if (refusal == null) {
        mailboxes.commitForwarded(envelope, item.send().result().from(envelope));
        forwarded++;
      } else if (concernsOneEnvelope(refusal, item)) {
        stuck.put(envelope.sender(), refusal.code());
      } else {
        return new Outcome(forwarded, stuck, refusal.code());
      }
    }
    return new Outcome(forwarded, stuck, null);
  }

  private static boolean concernsOneEnvelope(RestanteException refusal, Item item) {
    return refusal.code() != ErrorCode.NOT_FOUND
        && (item.send().refusal() != null || !refusal.code().retryable());
  }

  private Stream<ItemsCommand<EnqueueReceipt>> sends() {
    return items.stream()
        .map(Item::send)
        .filter(send -> send.refusal() == null)
        .map(send -> send.result().command());
  }
}

package io.restante.transaction.atomic;

import io.restante.engine.command.Command;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.engine.resource.UpsertResult;
import io.restante.error.RestanteException;
import io.restante.mailbox.SubmitReceipt;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.MessageState;
import io.restante.queue.message.MessageDetails;
import io.restante.queue.service.AtomicAcknowledgement;
import io.restante.record.service.InboxEntry;
import io.restante.saga.SagaStatus;
import io.restante.topic.PublishReceipt;
import io.restante.topic.service.Purged;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A command that runs other commands, all of them or none. If a member is refused, the unit of work
 * returns to the state before the first one. Acknowledgements, changes of messages and purges run
 * first, because they make room for the others.
 *
 * <p>Locks and crashes are those of every command: see {@link
 * io.restante.engine.command.CommandTransaction}.
 */
record AtomicCommand(
    MemberList<MessageState> acks,
    MemberList<MessageDetails> messageChanges,
    MemberList<Purged> purges,
    MemberList<UpsertResult<Long>> records,
    MemberList<SagaStatus> sagas,
    MemberList<PublishReceipt> events,
    MemberList<EnqueueReceipt> messages,
    MemberList<SubmitReceipt> envelopes,
    Optional<Inbox> inbox,
    boolean keepRefusals,
    Optional<ReplayOptions<AtomicResult>> replay)
    implements Command<AtomicResult> {
  static final String INBOX = "inbox";

  /** With more units of work, the command is a large transaction of AMQP. */
  private static final int LARGE_COMMAND_THRESHOLD = 2_500;

  /** The record of the inbox, and the renderer of its value. */
  record Inbox(InboxEntry entry, Function<AtomicResult.Committed, String> receipt) {}

  /** Queues come first, so that the workers of queues run the command if it names one. */
  @Override
  public Collection<ResourceId> resources() {
    return Stream.concat(
            parts().flatMap(part -> part.resources().stream()),
            inbox.map(used -> used.entry().collection()).stream())
        .sorted(Comparator.comparing(resource -> resource.kind() != ResourceKind.QUEUE))
        .toList();
  }

  @Override
  public boolean usesDeleted(UnitOfWork work) {
    return inbox.filter(used -> work.isDeleted(used.entry().collection())).isPresent()
        || parts().anyMatch(part -> part.usesDeleted(work));
  }

  @Override
  public RequestSize size() {
    return parts()
        .map(Command::size)
        .reduce(inbox.isPresent() ? DEFAULT_SIZE : RequestSize.NONE, RequestSize::plus);
  }

  @Override
  public boolean isLarge() {
    return parts().anyMatch(Command::isLarge) || size().units() > LARGE_COMMAND_THRESHOLD;
  }

  @Override
  public void declare(UnitOfWork work) {
    parts().forEach(part -> part.declare(work));
    inbox.ifPresent(used -> used.entry().declare(work));
  }

  @Override
  public AtomicResult execute(UnitOfWork work) {
    Optional<AtomicResult> earlier = handled(work).or(() -> repeated(work));
    if (earlier.isPresent()) {
      return earlier.get();
    }
    AtomicResult result = executeMembers(work);
    // A duplicate that was taken for a new message may have caused the refusal. Its insert was
    // undone, so it cannot fail and repeat the batch.
    return result instanceof AtomicResult.Refused && work.findDuplicates()
        ? executeMembers(work)
        : result;
  }

  @Override
  public boolean isDecided(AtomicResult result) {
    return !(result instanceof AtomicResult.Refused refused) || refused.isFinal();
  }

  /**
   * Returns the result if the inbox knows the key. Then deliveries with a valid lease are still
   * acknowledged.
   */
  private Optional<AtomicResult> handled(UnitOfWork work) {
    Optional<String> receipt;
    try {
      receipt = inbox.flatMap(used -> used.entry().receipt(work));
    } catch (RestanteException refusal) {
      return Optional.of(
          new AtomicResult.Refused(
              List.of(new AtomicResult.Refusal(INBOX, refusal)), keepRefusals));
    }
    if (receipt.isPresent()) {
      acks.execute(work, new ArrayList<>());
    }
    return receipt.map(AtomicResult.Handled::new);
  }

  /** Returns the result if a message has the digest of this command. */
  private Optional<AtomicResult> repeated(UnitOfWork work) {
    return acks.commands()
        .flatMap(
            ack ->
                ack instanceof AtomicAcknowledgement ofQueue
                    ? ofQueue.committedAt(work).stream()
                    : Stream.empty())
        .findFirst()
        .map(AtomicResult.Repeated::new);
  }

  private AtomicResult executeMembers(UnitOfWork work) {
    UnitOfWorkSavepoint savepoint = work.savepoint(resources());
    List<AtomicResult.Refusal> refusals = new ArrayList<>();
    AtomicResult.Committed result =
        new AtomicResult.Committed(
            acks.execute(work, refusals),
            messageChanges.execute(work, refusals),
            purges.execute(work, refusals),
            records.execute(work, refusals),
            sagas.execute(work, refusals),
            events.execute(work, refusals),
            messages.execute(work, refusals),
            envelopes.execute(work, refusals),
            work.now());
    if (refusals.isEmpty()) {
      try {
        inbox.ifPresent(used -> used.entry().store(work, used.receipt().apply(result)));
        return result;
      } catch (RestanteException refusal) {
        refusals.add(new AtomicResult.Refusal(INBOX, refusal));
      }
    }
    savepoint.rollback();
    return new AtomicResult.Refused(refusals, keepRefusals);
  }

  Stream<MemberList<?>> lists() {
    return Stream.of(acks, messageChanges, purges, records, sagas, events, messages, envelopes);
  }

  private Stream<ItemsCommand<?>> parts() {
    return lists().flatMap(MemberList::commands);
  }
}

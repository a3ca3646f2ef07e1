package io.restante.transaction.atomic;

import io.restante.access.Caller;
import io.restante.access.audit.AuditEntry;
import io.restante.engine.command.CommandBus;
import io.restante.engine.command.ConsumerIdleState;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.pipeline.RequestSize;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.service.EnvelopeCommands;
import io.restante.queue.MessageState;
import io.restante.queue.service.MessageChangeCommands;
import io.restante.queue.service.QueueCommands;
import io.restante.record.service.RecordService;
import io.restante.saga.SagaStatus;
import io.restante.scheduling.saga.SagaCommands;
import io.restante.scheduling.saga.SagaRequest;
import io.restante.topic.group.GroupCommands;
import io.restante.topic.service.TopicCommands;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jboss.logging.MDC;

/** Runs atomic commands. The caller needs the grants of all members. */
@ApplicationScoped
public class AtomicService {
  private static final int MAX_SAGA_BYTES = 8 << 20;
  private static final int MAX_SAGA_UNITS = 2_000;

  @Inject private QueueCommands queues;
  @Inject private MessageChangeCommands changes;
  @Inject private GroupCommands groups;
  @Inject private RecordService records;
  @Inject private SagaCommands sagas;
  @Inject private TopicCommands topics;
  @Inject private EnvelopeCommands envelopes;
  @Inject private CommandBus bus;
  @Inject private Clock clock;

  /**
   * Runs an atomic command.
   *
   * @param replay how the answer is stored for retries
   */
  public CompletionStage<WriteAnswer<AtomicResult>> run(
      Caller caller, AtomicMembers members, Optional<ReplayableRequest<AtomicResult>> replay) {
    String requestId = (String) MDC.get(AuditEntry.REQUEST_ID);
    return buildAndRun(
        caller,
        requestId,
        members,
        replay,
        first ->
            bus.runUnlessDeleted(
                first,
                ConsumerIdleState.NONE,
                () -> buildAndRun(caller, requestId, members, replay, bus::run)));
  }

  /** Checks the members, and looks their resources up. Runs the command unless one is refused. */
  private CompletionStage<WriteAnswer<AtomicResult>> buildAndRun(
      Caller caller,
      String requestId,
      AtomicMembers members,
      Optional<ReplayableRequest<AtomicResult>> replay,
      Function<AtomicCommand, CompletionStage<WriteAnswer<AtomicResult>>> run) {
    Optional<RequestDecision<AtomicCommand.Inbox>> inbox =
        members.inbox().map(wanted -> wanted.then(valid -> inbox(caller, valid)));
    AtomicCommand command =
        new AtomicCommand(
            MemberList.ofEach("acks", members.acks(), ack -> acknowledge(caller, ack)),
            MemberList.ofEach(
                "messageChanges",
                members.messageChanges(),
                change -> changes.change(caller, change)),
            MemberList.ofEach(
                "purges",
                members.purges(),
                purge ->
                    topics.purge(
                        caller, purge.topic(), purge.through(), purge.expectedGeneration())),
            MemberList.ofEach(
                "records", members.records(), change -> records.command(caller, change)),
            sagas(caller, members.sagas()),
            MemberList.ofBatch(
                "events", members.events(), all -> topics.publish(caller, all, Optional.empty())),
            MemberList.ofBatch("messages", members.messages(), all -> queues.enqueue(caller, all)),
            MemberList.ofBatch(
                "envelopes", members.envelopes(), all -> envelopes.submit(caller, requestId, all)),
            inbox.map(RequestDecision::result),
            members.keepRefusals(),
            replay.map(how -> how.on("commands", false)));
    List<AtomicResult.Refusal> refusals = new ArrayList<>();
    command.lists().forEach(list -> list.check(refusals));
    inbox
        .map(RequestDecision::refusal)
        .ifPresent(reason -> refusals.add(new AtomicResult.Refusal(AtomicCommand.INBOX, reason)));
    if (refusals.isEmpty() && command.resources().isEmpty()) {
      AtomicResult nothing =
          new AtomicResult.Committed(
              List.of(),
              List.of(),
              List.of(),
              List.of(),
              List.of(),
              List.of(),
              List.of(),
              List.of(),
              clock.instant());
      return CompletableFuture.completedStage(WriteAnswer.fresh(nothing, null));
    }
    return refusals.isEmpty()
        ? run.apply(command)
        : CompletableFuture.completedStage(
            WriteAnswer.fresh(new AtomicResult.Refused(refusals, false), null));
  }

  private ItemsCommand<MessageState> acknowledge(Caller caller, AtomicMembers.Ack ack) {
    return ack.queue() == null
        ? groups.acknowledge(caller, ack.group(), ack.delivery())
        : queues.acknowledge(caller, ack.queue(), ack.delivery(), ack.requestHash());
  }

  private AtomicCommand.Inbox inbox(Caller caller, AtomicMembers.Inbox inbox) {
    return new AtomicCommand.Inbox(
        records.inboxEntry(caller, inbox.record(), inbox.inputHash()), inbox.receipt());
  }

  /**
   * Limits the undo items that the members load, because the size of the request does not include
   * them.
   */
  private MemberList<SagaStatus> sagas(Caller caller, List<RequestDecision<SagaRequest>> members) {
    List<RequestDecision<ItemsCommand<SagaStatus>>> parts = new ArrayList<>();
    RequestSize size = RequestSize.NONE;
    for (RequestDecision<SagaRequest> member : members) {
      RequestDecision<ItemsCommand<SagaStatus>> part =
          member.then(request -> sagas.of(caller, request, Optional.empty()));
      parts.add(part);
      size = part.refusal() == null ? size.plus(part.result().size()) : size;
      if (size.bytes() > MAX_SAGA_BYTES || size.units() > MAX_SAGA_UNITS) {
        throw new ValidationFailedException(
            "sagas", "must have at most 8 MiB and 2,000 elements, with their steps and undo items");
      }
    }
    return new MemberList<>("sagas", parts);
  }
}

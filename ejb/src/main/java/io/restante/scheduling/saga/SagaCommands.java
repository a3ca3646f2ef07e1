package io.restante.scheduling.saga;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.due.SendItem;
import io.restante.engine.command.Command;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.idempotency.ReplayableRequest;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.DomainService;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.saga.SagaAddress;
import io.restante.saga.SagaChange;
import io.restante.saga.SagaState;
import io.restante.saga.SagaStatus;
import io.restante.scheduling.due.DueReports;
import io.restante.scheduling.due.DueWork;
import io.restante.scheduling.due.SendCommandFactory;
import io.restante.scheduling.due.SendContext;
import io.restante.scheduling.due.SendItemFormat;
import io.restante.scheduling.due.TargetCheck;
import jakarta.ejb.Local;
import jakarta.ejb.LocalBean;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The factory of commands for sagas. It does everything that needs no lock: it checks grants and
 * items, encrypts the content, and reads the items to send.
 */
@Stateless
@LocalBean
@Local(DueWork.class)
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
public class SagaCommands implements DueWork {
  private static final int MAX_DATA_BYTES = 256 << 10;

  @Inject private AccessControl access;
  @Inject private DomainService domains;
  @Inject private SagaStore store;
  @Inject private SagaEncryption encryption;
  @Inject private TargetCheck targets;
  @Inject private SendCommandFactory sends;
  @Inject private DueReports reports;

  /** Returns the command for a request. */
  public ItemsCommand<SagaStatus> of(
      Caller caller,
      SagaRequest request,
      Optional<ReplayableRequest<List<RequestDecision<SagaStatus>>>> replay) {
    SagaAddress saga = request.saga();
    access.require(caller, Capability.SAGA_MANAGE, saga);
    if (request.ifRevision() == 0) {
      Identifiers.requireNewName("saga", saga.saga());
    }
    return new SagaCommand(
        SagaRow.idOf(saga),
        saga,
        domains.requireId(saga.domain()),
        request.ifRevision(),
        request.next(),
        request.change() == null ? SagaContent.NONE : content(caller, saga, request.change()),
        request.next() == SagaState.CANCELLED ? undo(caller, request) : SagaItems.NONE,
        replay.map(how -> how.on(saga.resource(), false)));
  }

  @Override
  public ResourceKind kind() {
    return ResourceKind.SAGA;
  }

  @Override
  public List<Command<Boolean>> plan(List<Long> ids) {
    List<Command<Boolean>> commands = new ArrayList<>();
    for (SagaRow row : store.rows(ids)) {
      store
          .find(row.id(), row.deadline().cancels() ? 1 : SagaPart.DEADLINE, SagaPart.DEADLINE)
          .filter(saga -> saga.row().equals(row) && row.dueAt() != null)
          .map(saga -> items(saga, sends::of))
          .ifPresent(items -> commands.add(new DeadlineCommand(row, items, reports)));
    }
    return commands;
  }

  private SagaContent content(Caller caller, SagaAddress saga, SagaChange change) {
    long id = SagaRow.idOf(saga);
    byte[] data = change.data().getBytes(UTF_8);
    if (data.length > MAX_DATA_BYTES) {
      throw new ValidationFailedException("data", "must have at most 256 KiB");
    }
    SagaChange.Deadline deadline = change.deadline();
    SendItem item = deadline == null ? null : deadline.send();
    return new SagaContent(
        encryption.data(id, caller, data),
        change.steps().stream()
            .map(
                step ->
                    encryption.step(id, step.step(), caller, checked(caller, saga, step.undo())))
            .toList(),
        item == null ? null : encryption.deadline(id, caller, checked(caller, saga, item)),
        deadline == null ? null : deadline.at(),
        item == null || deadline.cancel() ? null : item.target());
  }

  private byte[] checked(Caller caller, SagaAddress saga, SendItem item) {
    if (item == null) {
      return new byte[0];
    }
    targets.require(item, origin(caller, saga, ""));
    return SendItemFormat.write(item);
  }

  /**
   * Reads the steps without a lock, to know their targets. The revision under the lock proves that
   * they are still the same.
   */
  private SagaItems undo(Caller caller, SagaRequest request) {
    return store
        .find(SagaRow.idOf(request.saga()), 1, SagaPart.LAST_STEP)
        .filter(saga -> saga.row().revision() == request.ifRevision())
        .map(saga -> items(saga, (item, origin) -> sends.requestedBy(caller, item, origin)))
        .orElseGet(
            () ->
                new SagaItems(
                    List.of(),
                    new RestanteException(
                        ErrorCode.REVISION_CONFLICT,
                        "The saga has changed. Read it and decide again.")));
  }

  /**
   * Returns the items that were read: that of the deadline first, and then those of the steps, from
   * the last one on.
   */
  private SagaItems items(
      SagaStore.WithParts saga, BiFunction<SendItem, SendContext, Command<Boolean>> sending) {
    try {
      return new SagaItems(
          saga.parts().stream()
              .filter(part -> part.content() != null && part.bytes() > 0)
              .sorted(Comparator.comparingInt(part -> -part.key().number()))
              .map(part -> send(saga.row(), part, sending))
              .toList(),
          null);
    } catch (RestanteException refusal) {
      return new SagaItems(List.of(), refusal);
    }
  }

  private Command<Boolean> send(
      SagaRow saga, SagaPart part, BiFunction<SendItem, SendContext, Command<Boolean>> sending) {
    String suffix =
        part.step() == null
            ? "@deadline-" + saga.deadline().revision()
            : "@undo-" + part.key().number();
    return sending.apply(
        SendItemFormat.read(encryption.decrypt(part)),
        origin(part.runsAs(), saga.address(), suffix));
  }

  private SendContext origin(Caller runsAs, SagaAddress saga, String suffix) {
    return new SendContext(
        runsAs,
        saga.domain(),
        saga.saga(),
        saga.saga() + suffix,
        Map.of("restante.saga", saga.saga()),
        null);
  }
}

package io.restante.scheduling.saga;

import io.restante.engine.command.SingleItemCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.saga.SagaAddress;
import io.restante.saga.SagaState;
import io.restante.saga.SagaStatus;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A command that runs a {@link SagaRequest}.
 *
 * @param undo the undo items of a cancellation, as they were read at {@code ifRevision}
 */
record SagaCommand(
    long id,
    SagaAddress address,
    long domainId,
    long ifRevision,
    SagaState next,
    SagaContent content,
    SagaItems undo,
    Optional<ReplayOptions<List<RequestDecision<SagaStatus>>>> replay)
    implements SingleItemCommand<SagaStatus> {
  @Override
  public Collection<ResourceId> resources() {
    return Stream.concat(undo.targets().stream(), Stream.of(ResourceKind.SAGA.resource(id)))
        .toList();
  }

  @Override
  public RequestSize size() {
    return undo.size().plus(new RequestSize(content.steps().size(), content.bytes()));
  }

  @Override
  public void declare(UnitOfWork work) {
    LockedSagas.of(work).expect(id, domainId);
    undo.declare(work);
  }

  @Override
  public SagaStatus decide(UnitOfWork work) {
    LockedSagas sagas = LockedSagas.of(work);
    SagaRow before = sagas.find(id).orElseGet(() -> SagaRow.absent(address));
    before.requireChangeable(address, ifRevision);
    SagaContent.Applied applied = content.applyTo(before, sagas.steps(id), work.now());
    SagaRow after = before.become(next, applied.deadline(), work.now());
    undo.send(work);
    sagas.change(after, applied.parts());
    return after.status();
  }
}

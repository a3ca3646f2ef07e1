package io.restante.scheduling.saga;

import io.restante.engine.command.Command;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.RestanteException;
import io.restante.saga.SagaState;
import io.restante.scheduling.due.DueReports;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * A command that handles a deadline which has passed. It does nothing if another transaction holds
 * the saga, or has changed it. So either a request or the deadline wins.
 *
 * @param planned the saga as it was read with its items
 */
record DeadlineCommand(SagaRow planned, SagaItems items, DueReports reports)
    implements Command<Boolean> {
  @Override
  public Collection<ResourceId> resources() {
    return items.targets();
  }

  @Override
  public RequestSize size() {
    return items.size();
  }

  @Override
  public void declare(UnitOfWork work) {
    LockedSagas.of(work).expectDue(planned.id());
    items.declare(work);
  }

  @Override
  public Boolean execute(UnitOfWork work) {
    LockedSagas sagas = LockedSagas.of(work);
    if (!sagas.find(planned.id()).equals(Optional.of(planned))
        || planned.deadline().at().isAfter(work.now())) {
      return false;
    }
    try {
      items.send(work);
      SagaState next = planned.deadline().cancels() ? SagaState.CANCELLED : SagaState.TIMED_OUT;
      sagas.change(planned.become(next, SagaRow.Deadline.NONE, work.now()), List.of());
      reports.decided(work, ResourceKind.SAGA, next, 1);
    } catch (RestanteException refusal) {
      SagaRow postponed = planned.refused(refusal.code(), work.now());
      sagas.postpone(postponed);
      reports.refused(
          work,
          ResourceKind.SAGA,
          planned.address().domain() + "/" + planned.address().saga(),
          postponed.refusal());
    }
    return false;
  }
}

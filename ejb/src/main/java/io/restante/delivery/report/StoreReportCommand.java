package io.restante.delivery.report;

import io.restante.engine.command.Command;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.queue.EnqueueReceipt;
import java.util.Collection;
import java.util.Optional;

/**
 * Stores a report in its queue, and marks the outbox event as done. Returns the code with which the
 * queue has refused the report, or nothing if the event is done or deleted.
 *
 * <p>It locks the counters of the queue, and then the event. Both changes are one commit, so a
 * crash leaves either the open event or the message.
 */
record StoreReportCommand(long eventId, long queueId, ItemsCommand<EnqueueReceipt> send)
    implements Command<Optional<ErrorCode>> {
  @Override
  public Collection<ResourceId> resources() {
    return send.resources();
  }

  @Override
  public RequestSize size() {
    return send.size();
  }

  @Override
  public void declare(UnitOfWork work) {
    work.expectEvent(eventId);
    send.declare(work);
  }

  @Override
  public Optional<ErrorCode> execute(UnitOfWork work) {
    if (!work.isOpen(eventId)) {
      return Optional.empty();
    }
    RestanteException refusal = send.execute(work).get(0).refusal();
    if (refusal != null) {
      return Optional.of(refusal.code());
    }
    work.finish(eventId);
    return Optional.empty();
  }
}

package io.restante.topic.group;

import io.restante.engine.command.Command;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.queue.MessageState;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/**
 * A command that settles those deliveries of one receive that the caller still holds. Its outcome
 * is their number.
 */
record SettlePageCommand(SettleEventsCommand deliveries, Optional<ReplayOptions<Integer>> replay)
    implements Command<Integer> {

  private static final int EVENTS_PER_UNIT = 4;
  private static final Set<ErrorCode> NOT_HELD =
      Set.of(ErrorCode.STALE_LEASE, ErrorCode.LEASE_EXPIRED);

  @Override
  public Phase phase() {
    return deliveries.phase();
  }

  @Override
  public Collection<ResourceId> resources() {
    return deliveries.resources();
  }

  @Override
  public RequestSize size() {
    return new RequestSize(units(deliveries.items().size()), deliveries.size().bytes());
  }

  /** Returns the units of work of a page. Its events are much less work than as many writes. */
  static int units(int events) {
    return (events + EVENTS_PER_UNIT - 1) / EVENTS_PER_UNIT;
  }

  @Override
  public void declare(UnitOfWork work) {
    deliveries.declare(work);
  }

  @Override
  public Integer execute(UnitOfWork work) {
    int settled = 0;
    for (RequestDecision<MessageState> decision : deliveries.execute(work)) {
      if (decision.refusal() == null) {
        settled++;
      } else if (!NOT_HELD.contains(decision.refusal().code())) {
        // The generation and the length of the lease are the same for all, so none was settled.
        throw decision.refusal();
      }
    }
    return settled;
  }
}

package io.restante.delivery.transfer;

import io.restante.engine.command.Command;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.MessageState;
import io.restante.queue.Settlement;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.service.LockedQueue;
import io.restante.queue.service.LockedQueues;
import io.restante.queue.store.QueueEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * A command that settles the messages of a batch in the source queue. It leaves out those whose
 * lease has ended, and returns the outcomes of the others.
 */
record SettleBatchCommand(QueueEntry source, List<Item> items)
    implements Command<List<SendResult.Outcome>> {
  record Item(QueueMessage leased, SendResult result) {
    /**
     * Lets a message expire that the target has refused as expired. As a dead letter, it could not
     * be redriven.
     */
    SendResult.Outcome outcomeAt(Instant now) {
      return ErrorCode.VALIDATION_FAILED.name().equals(result.code()) && leased.isExpired(now)
          ? SendResult.Outcome.RELEASED
          : result.outcome();
    }
  }

  @Override
  public Phase phase() {
    return Phase.SETTLE;
  }

  @Override
  public Collection<ResourceId> resources() {
    return List.of(source.resource());
  }

  @Override
  public RequestSize size() {
    return new RequestSize(items.size(), 0);
  }

  @Override
  public void declare(UnitOfWork work) {
    LockedQueues queues = LockedQueues.of(work);
    queues.expect(source);
    queues.expectMessages(items.stream().map(item -> item.leased().key()).toList());
  }

  @Override
  public List<SendResult.Outcome> execute(UnitOfWork work) {
    LockedQueues queues = LockedQueues.of(work);
    List<SendResult.Outcome> settled = new ArrayList<>();
    for (Item item : items) {
      SendResult.Outcome outcome = item.outcomeAt(work.now());
      if (RequestDecision.from(() -> queues.decide(() -> settle(queues, item, outcome))).refusal()
          == null) {
        settled.add(outcome);
      }
    }
    return settled;
  }

  private MessageState settle(LockedQueues queues, Item item, SendResult.Outcome outcome) {
    LockedQueue queue = queues.queue(source);
    QueueMessage message = queues.requireDelivered(item.leased().key());
    long fence = item.leased().fence();
    return switch (outcome) {
      case ACKED -> queue.leases().settle(message, fence, Settlement.ACK, how(null));
      case RELEASED ->
          item.result().mayBeStored()
              ? queue.leases().settle(message, fence, Settlement.RELEASE, how(null))
              : queue.leases().releaseUndelivered(message, fence);
      case PARKED ->
          queue.leases().settle(message, fence, Settlement.NACK, how(item.result().code()));
    };
  }

  /** Returns the arguments of a settlement. A forward has no tokens, and its nacks are final. */
  private static DeliverySettlement how(String reason) {
    return new DeliverySettlement("forward", null, reason, true);
  }
}

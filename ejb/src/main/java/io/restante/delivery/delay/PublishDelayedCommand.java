package io.restante.delivery.delay;

import io.restante.access.service.TemporaryNames;
import io.restante.engine.command.Command;
import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.ResourceId;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.MessageState;
import io.restante.queue.Settlement;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.service.LockedQueues;
import io.restante.queue.store.QueueEntry;
import io.restante.topic.PublishReceipt;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Publishes delayed events that are due, and settles the leased messages in which they have waited.
 * It locks the topics and the queue in the order of all commands. Both changes are one commit, so a
 * crash leaves each event in one place.
 */
record PublishDelayedCommand(QueueEntry queue, List<Item> items) implements Command<Void> {

  record Item(QueueMessage leased, String topic, ItemsCommand<PublishReceipt> publish) {}

  @Override
  public Collection<ResourceId> resources() {
    return Stream.concat(
            Stream.of(queue.resource()),
            items.stream().flatMap(item -> item.publish().resources().stream()))
        .distinct()
        .toList();
  }

  @Override
  public void declare(UnitOfWork work) {
    LockedQueues queues = LockedQueues.of(work);
    queues.expect(queue);
    queues.expectMessages(items.stream().map(item -> item.leased().key()).toList());
    items.forEach(item -> item.publish().declare(work));
  }

  @Override
  public Void execute(UnitOfWork work) {
    LockedQueues queues = LockedQueues.of(work);
    for (Item item : items) {
      // The renewal fails if the lease has ended. Then another batch has the event.
      if (RequestDecision.from(() -> settle(queues, item, Settlement.RENEW, null)).refusal()
          == null) {
        RestanteException refusal = item.publish().execute(work).get(0).refusal();
        boolean isUnwanted =
            refusal instanceof NotFoundException && item.topic().startsWith(TemporaryNames.PREFIX);
        settle(
            queues,
            item,
            refusal == null || isUnwanted ? Settlement.ACK : Settlement.NACK,
            refusal);
      }
    }
    return null;
  }

  private MessageState settle(
      LockedQueues queues, Item item, Settlement settlement, RestanteException refusal) {
    DeliverySettlement how =
        refusal == null
            ? DeliverySettlement.of("task")
            : new DeliverySettlement(
                "task", null, refusal.code().name(), !refusal.code().retryable());
    return queues.decide(
        () ->
            queues
                .queue(queue)
                .leases()
                .settle(
                    queues.requireDelivered(item.leased().key()),
                    item.leased().fence(),
                    settlement,
                    how));
  }
}

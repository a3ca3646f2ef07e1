package io.restante.protocol.resource;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.body.MessageBody;
import io.restante.command.Lull;
import io.restante.idempotency.Answer;
import io.restante.identifier.Address;
import io.restante.pipeline.Decision;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.queue.Subqueue;
import io.restante.queue.message.ReceivedPage;
import io.restante.queue.message.TimedDelivery;
import io.restante.queue.selection.SelectedReceives;
import io.restante.queue.selection.Selection;
import io.restante.selector.MessageFields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The messages of a queue. */
final class QueueFeed extends LeasedFeed {
  private final Feeds.Services services;
  private final QueueAddress queue;

  /** Null without a selector. */
  private final Selection selection;

  private Lull lull = new Lull();

  QueueFeed(Feeds.Services services, QueueAddress queue, FeedRequest request) {
    super(request.showsTokens());
    this.selection = request.selector() == null ? null : new Selection(request.selector());
    this.services = services;
    this.queue = queue;
  }

  @Override
  public Address address() {
    return queue;
  }

  @Override
  public Capability capability() {
    return Capability.QUEUE_CONSUME;
  }

  @Override
  int maxLeaseSeconds() {
    return services.queues().policy(queue).maxLeaseSeconds();
  }

  @Override
  public CompletionStage<List<Outgoing>> next(Caller caller, Demand demand) {
    ReceiveRequest request = request(demand.messages());
    CompletionStage<ReceivedPage> received =
        selection == null
            ? services
                .queues()
                .receive(caller, queue, request, demand.patience(), demand.client(), lull)
            : services
                .selected()
                .receive(
                    new SelectedReceives.Asked(caller, queue, request, selection),
                    demand.patience(),
                    demand.client());
    return received.thenApply(page -> page.timed().stream().map(this::outgoing).toList());
  }

  @Override
  public CompletionStage<List<? extends Decision<?>>> settle(
      Caller caller, Settlement how, List<DeliverySettlement> deliveries) {
    // Only an acknowledgement may wait. The others free a message or extend its lease.
    Lull mayWait = how == Settlement.ACK ? lull : Lull.NONE;
    return services
        .queues()
        .settle(caller, queue, how, items(deliveries), Optional.empty(), mayWait)
        .thenApply(Answer::outcome);
  }

  @Override
  public CompletionStage<Void> postpone(Caller caller, DeliverySettlement delivery) {
    return services.queues().postpone(caller, queue, delivery).thenApply(answer -> null);
  }

  @Override
  public void neverLinger() {
    lull = Lull.NONE;
  }

  private Outgoing outgoing(TimedDelivery timed) {
    var delivery = timed.delivery();
    Outgoing.Builder message = new Outgoing.Builder(delivery.messageId(), timed.enqueuedAt());
    message.properties().setGroupId(delivery.orderingKey());
    return message
        .leased(delivery.attempt(), delivery.fence())
        .priority(delivery.subqueue().priority())
        .expires(timed.expiresAt(), services.clock().instant())
        .annotate("generation", delivery.generation())
        .annotate("token", shown(delivery.token()))
        .annotate("redacted", delivery.redacted() == null ? null : true)
        .build(
            withFairnessKey(
                new MessageBody(
                    delivery.payload(),
                    delivery.headers(),
                    delivery.contentType(),
                    delivery.amqp()),
                delivery.subqueue()),
            delivery.token(),
            0);
  }

  /** Adds the fairness key. A message from an AMQP client has it already. */
  static MessageBody withFairnessKey(MessageBody body, Subqueue subqueue) {
    if (subqueue.fairnessKey() == null) {
      return body;
    }
    Map<String, String> all = new HashMap<>(body.headers());
    all.put(MessageFields.FAIRNESS_KEY, subqueue.fairnessKey());
    return new MessageBody(body.payload(), all, body.contentType(), body.amqp());
  }
}

package io.restante.protocol.resource;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.engine.body.MessageBody;
import io.restante.engine.command.ConsumerIdleState;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.selector.MessageFields;
import io.restante.identifier.Address;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.queue.Subqueue;
import io.restante.queue.message.ReceivedPage;
import io.restante.queue.message.TimedDelivery;
import io.restante.queue.selection.SelectorReceiveService;
import io.restante.queue.selection.SelectorSearchState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Leases and settles the messages of a queue for one AMQP or JMS consumer. */
final class QueueFeed extends LeasedFeed {
  private final FeedFactory.Services services;
  private final QueueAddress queue;

  /** Null without a selector. */
  private final SelectorSearchState selection;

  private ConsumerIdleState idleState = new ConsumerIdleState();

  QueueFeed(FeedFactory.Services services, QueueAddress queue, FeedRequest request) {
    super(request);
    this.selection =
        request.selector() == null ? null : new SelectorSearchState(request.selector());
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
  public CompletionStage<List<OutboundDelivery>> next(Caller caller, Demand demand) {
    ReceiveRequest request = request(demand.messages());
    CompletionStage<ReceivedPage> received =
        selection == null
            ? services
                .queues()
                .receive(caller, queue, request, demand.timeout(), demand.client(), idleState)
            : services
                .selected()
                .receive(
                    new SelectorReceiveService.SelectorRequest(caller, queue, request, selection),
                    demand.timeout(),
                    demand.client());
    return received.thenApply(page -> page.timed().stream().map(this::outgoing).toList());
  }

  @Override
  public CompletionStage<List<? extends RequestDecision<?>>> settle(
      Caller caller, Settlement how, List<DeliverySettlement> deliveries) {
    // Only an acknowledgement may wait. The others free a message or extend its lease.
    ConsumerIdleState mayWait = how == Settlement.ACK ? idleState : ConsumerIdleState.NONE;
    return services
        .queues()
        .settle(caller, queue, how, items(deliveries), Optional.empty(), mayWait)
        .thenApply(WriteAnswer::outcome);
  }

  @Override
  public CompletionStage<Void> postpone(Caller caller, DeliverySettlement delivery) {
    return services.queues().postpone(caller, queue, delivery).thenApply(answer -> null);
  }

  @Override
  public void neverLinger() {
    idleState = ConsumerIdleState.NONE;
  }

  private OutboundDelivery outgoing(TimedDelivery timed) {
    var delivery = timed.delivery();
    OutboundDelivery.Builder message =
        new OutboundDelivery.Builder(delivery.messageId(), timed.enqueuedAt());
    message.properties().setGroupId(delivery.orderingKey());
    return message
        .leased(delivery.attempt(), delivery.fence())
        .redrive(redriveOf(timed))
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
                    delivery.amqp(),
                    delivery.verifiedSender()),
                delivery.subqueue()),
            delivery.token(),
            0);
  }

  /** The time tells the message from that of an earlier queue with the same name. */
  private static String redriveOf(TimedDelivery timed) {
    int generation = timed.delivery().generation();
    return generation == 1
        ? null
        : timed.sequence() + " " + timed.enqueuedAt().toEpochMilli() + " " + generation;
  }

  /** Adds the fairness key. A message from an AMQP client has it already. */
  static MessageBody withFairnessKey(MessageBody body, Subqueue subqueue) {
    if (subqueue.fairnessKey() == null) {
      return body;
    }
    Map<String, String> all = new HashMap<>(body.headers());
    all.put(MessageFields.FAIRNESS_KEY, subqueue.fairnessKey());
    return new MessageBody(
        body.payload(), all, body.contentType(), body.amqp(), body.verifiedSender());
  }
}

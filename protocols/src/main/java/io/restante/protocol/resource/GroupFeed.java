package io.restante.protocol.resource;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.engine.idempotency.WriteAnswer;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.identifier.Address;
import io.restante.platform.time.ClockReading;
import io.restante.platform.time.ExpiryClock;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.topic.EventDelivery;
import io.restante.topic.GroupAddress;
import io.restante.topic.group.GroupService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Leases and settles the events of a consumer group for one AMQP or JMS consumer. It acknowledges
 * those whose time to live has ended.
 */
final class GroupFeed extends LeasedFeed {
  private final GroupService groups;
  private final GroupAddress group;
  private final ExpiryClock clock;

  GroupFeed(GroupService groups, GroupAddress group, FeedRequest request, ExpiryClock clock) {
    super(request);
    this.groups = groups;
    this.group = group;
    this.clock = clock;
  }

  @Override
  public Address address() {
    return group;
  }

  @Override
  public Capability capability() {
    return Capability.GROUP_CONSUME;
  }

  @Override
  int maxLeaseSeconds() {
    return groups.settings(group).maxLeaseSeconds();
  }

  @Override
  public CompletionStage<List<OutboundDelivery>> next(Caller caller, Demand demand) {
    return next(caller, demand, demand.messages());
  }

  private CompletionStage<List<OutboundDelivery>> next(Caller caller, Demand demand, int limit) {
    return groups
        .receive(caller, group, request(limit), demand.timeout(), demand.client())
        .thenApply(
            received ->
                received.page().deliveries().stream()
                    .map(each -> outgoing(each, received.redrives()))
                    .toList())
        .thenCompose(page -> withoutExpired(caller, demand, page));
  }

  /**
   * Continues after a page of expired events, because an empty one would end a drain. It then asks
   * for a full page, and releases the events beyond the demand. While the clocks differ, it
   * releases the expired events too, and fails if there are no others, so that the consumer backs
   * off.
   */
  private CompletionStage<List<OutboundDelivery>> withoutExpired(
      Caller caller, Demand demand, List<OutboundDelivery> page) {
    ClockReading time = clock.read();
    List<OutboundDelivery> expired = new ArrayList<>();
    List<OutboundDelivery> wanted = new ArrayList<>();
    List<OutboundDelivery> surplus = new ArrayList<>();
    for (OutboundDelivery event : page) {
      (event.isExpired(time.expiryTime())
              ? expired
              : wanted.size() < demand.messages() ? wanted : surplus)
          .add(event);
    }
    if (wanted.size() == page.size()) {
      return CompletableFuture.completedStage(page);
    }
    Executor executor = demand.client().executor(Runnable::run);
    Settlement ofExpired = time.agrees() ? Settlement.ACK : Settlement.RELEASE;
    CompletionStage<?> settled =
        CompletableFuture.completedStage(page)
            .thenComposeAsync(same -> settleAll(caller, ofExpired, expired), executor)
            .thenComposeAsync(
                acknowledged -> settleAll(caller, Settlement.RELEASE, surplus), executor);
    if (wanted.isEmpty() && !time.agrees()) {
      return settled.thenCompose(done -> CompletableFuture.failedStage(ExpiryClock.clocksDiffer()));
    }
    // After a failure, the leases of the other events expire.
    return wanted.isEmpty()
        ? settled.thenComposeAsync(
            done -> next(caller, demand, ReceiveRequest.MAX_MESSAGES), executor)
        : settled.handle((done, failure) -> wanted);
  }

  private CompletionStage<List<? extends RequestDecision<?>>> settleAll(
      Caller caller, Settlement how, List<OutboundDelivery> events) {
    return events.isEmpty()
        ? CompletableFuture.completedStage(List.of())
        : settle(
            caller,
            how,
            events.stream().map(event -> DeliverySettlement.of(event.token())).toList());
  }

  @Override
  public CompletionStage<List<? extends RequestDecision<?>>> settle(
      Caller caller, Settlement how, List<DeliverySettlement> deliveries) {
    return groups
        .settle(caller, group, how, items(deliveries), Optional.empty())
        .thenApply(WriteAnswer::outcome);
  }

  @Override
  public CompletionStage<Void> postpone(Caller caller, DeliverySettlement delivery) {
    return groups.postpone(caller, group, delivery).thenApply(answer -> null);
  }

  private OutboundDelivery outgoing(EventDelivery delivery, Map<Long, String> redrives) {
    return OutboundDelivery.of(delivery.event(), clock.read().now())
        .leased(delivery.attempt(), delivery.fence())
        .redrive(redrives.get(delivery.event().position()))
        .annotate("token", shown(delivery.token()))
        .build(OutboundDelivery.content(delivery.event()), delivery.token(), 0);
  }
}

package io.restante.amqp.resource;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.idempotency.Answer;
import io.restante.identifier.Address;
import io.restante.pipeline.Decision;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;
import io.restante.topic.EventDelivery;
import io.restante.topic.GroupAddress;
import io.restante.topic.group.GroupService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** The events of a consumer group. */
final class GroupFeed extends LeasedFeed {
  private final GroupService groups;
  private final GroupAddress group;

  GroupFeed(GroupService groups, GroupAddress group, boolean showsTokens) {
    super(showsTokens);
    this.groups = groups;
    this.group = group;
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
  public CompletionStage<List<Outgoing>> next(Caller caller, Demand demand) {
    return groups
        .receive(caller, group, request(demand), demand.patience(), demand.client())
        .thenApply(received -> received.page().deliveries().stream().map(this::outgoing).toList());
  }

  @Override
  public CompletionStage<List<? extends Decision<?>>> settle(
      Caller caller, Settlement how, List<DeliverySettlement> deliveries) {
    return groups
        .settle(caller, group, how, items(deliveries), Optional.empty())
        .thenApply(Answer::outcome);
  }

  private Outgoing outgoing(EventDelivery delivery) {
    return Outgoing.of(delivery.event())
        .leased(delivery.attempt(), delivery.fence())
        .annotate("token", shown(delivery.token()))
        .build(Outgoing.content(delivery.event()), delivery.token(), 0);
  }
}

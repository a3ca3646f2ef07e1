package io.restante.amqp.resource;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.identifier.Address;
import io.restante.pipeline.Decision;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;
import io.restante.topic.EventPage;
import io.restante.topic.EventQuery;
import io.restante.topic.TopicAddress;
import io.restante.topic.store.TopicEntry;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The events that are published while a link is attached. Outcomes have no effect. */
final class TopicFeed extends CursorFeed {
  private final Feeds.Services services;
  private final TopicAddress topic;

  TopicFeed(Feeds.Services services, TopicEntry entry) {
    super(services.arrivals(), entry.resource(), services.events().lastPosition(entry));
    this.services = services;
    this.topic = entry.address();
  }

  @Override
  public Address address() {
    return topic;
  }

  @Override
  public Capability capability() {
    return Capability.TOPIC_READ;
  }

  @Override
  Page read(Caller caller, long after, int limit) {
    TopicEntry entry = services.topics().requireReader(caller, topic);
    requireSame(entry.id());
    EventPage page =
        services
            .events()
            .page(entry, new EventQuery(after, null, null, null, limit, null), PAGE_BYTES);
    List<Outgoing> events =
        services.topics().shownTo(caller, entry, page.events()).stream()
            .map(
                event ->
                    Outgoing.of(event)
                        .build(
                            Outgoing.content(event),
                            Long.toString(event.position()),
                            event.position()))
            .toList();
    return new Page(events, page.position(), page.hasMore(), page.lastPosition() + 1);
  }

  @Override
  public CompletionStage<List<? extends Decision<?>>> settle(
      Caller caller, Settlement how, List<DeliverySettlement> deliveries) {
    return withoutEffect(deliveries);
  }
}

package io.restante.protocol.resource;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.Protection;
import io.restante.defaults.JmsPolicies;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.engine.body.MessageHead;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.selector.MessageFields;
import io.restante.engine.selector.Selector;
import io.restante.engine.selector.SelectorTimer;
import io.restante.identifier.Address;
import io.restante.platform.time.ClockReading;
import io.restante.platform.time.Deadline;
import io.restante.platform.time.ExpiryClock;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.topic.EventPage;
import io.restante.topic.EventQuery;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.store.TopicEntry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The events that are published while a link is attached, without those that its selector excludes,
 * or whose time to live has ended. Outcomes have no effect, but the events of a rollback come
 * again.
 */
final class TopicFeed extends CursorFeed {
  /** The most pages without a wanted event that one read passes. */
  private static final int MAX_EMPTY_PAGES = 4;

  private final TopicAddress topic;

  /** Null for all events. */
  private final Selector selector;

  private final boolean complete;

  /** The next attempt of each event that comes again, by its position. */
  private final NavigableMap<Long, Integer> repeated = new TreeMap<>();

  /** The events of a page that the selector has chosen, up to a position. */
  private record Matches(List<PublishedEvent> events, long position, boolean hasMore) {}

  TopicFeed(FeedFactory.Services services, TopicEntry entry, FeedRequest request) {
    super(services, entry.resource(), services.events().lastPosition(entry));
    this.selector = request.selector();
    this.complete = request.complete();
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
  public CompletionStage<List<OutboundDelivery>> next(Caller caller, Demand demand) {
    if (repeated.isEmpty()) {
      return super.next(caller, demand);
    }
    long first = repeated.firstKey();
    return read(caller, first - 1, demand)
        .thenCompose(
            page -> {
              List<OutboundDelivery> again =
                  page.messages().stream()
                      .filter(event -> repeated.containsKey(event.position()))
                      .toList();
              // The first event of a page that needs more memory is still to come.
              repeated
                  .subMap(first, true, Math.max(first, page.position()), page.neededMemory() == 0)
                  .clear();
              return again.isEmpty()
                  ? CompletableFuture.completedStage(page)
                      .thenComposeAsync(
                          same -> next(caller, demand), demand.client().executor(Runnable::run))
                  : CompletableFuture.completedStage(again);
            });
  }

  @Override
  public void rewind(OutboundDelivery event) {
    repeat(event.position(), event.attempt());
  }

  @Override
  public void repeat(long position, int attempt) {
    if (attempt <= JmsPolicies.MAX_ATTEMPTS) {
      repeated.put(position, attempt);
      wake();
    }
  }

  /**
   * After a page without a wanted event, reads full pages. The link rewinds what is beyond its
   * credit.
   */
  @Override
  Page read(Caller caller, long after, int limit, int memory) {
    Deadline end = Deadline.in(SelectorTimer.LIMIT);
    Page page = readOnce(caller, after, limit, memory);
    for (int i = 0;
        i < MAX_EMPTY_PAGES
            && !page.hasMessages()
            && page.hasMore()
            && page.neededMemory() == 0
            && !end.isOver();
        i++) {
      page = readOnce(caller, page.position(), ReceiveRequest.MAX_MESSAGES, memory);
    }
    return page;
  }

  private Page readOnce(Caller caller, long after, int limit, int memory) {
    TopicEntry entry = services.topics().requireReader(caller, topic);
    requireSame(entry.id());
    AtomicInteger needed = new AtomicInteger();
    EventPage page =
        services
            .events()
            .pageIf(
                entry,
                new EventQuery(after, null, null, null, limit, null),
                PAGE_BYTES,
                bytes -> {
                  needed.set(LargeMessageMemory.isLarge(bytes) && bytes > memory ? bytes : 0);
                  return needed.get() == 0;
                });
    ClockReading time = services.expiryClock().read();
    Instant now = time.now();
    Matches matches = matchesIn(page, shownTo(caller, entry, page.events()));
    List<OutboundDelivery> events =
        matches.events().stream()
            .map(
                event ->
                    OutboundDelivery.of(event, now)
                        .attempt(repeated.getOrDefault(event.position(), 1))
                        .build(
                            OutboundDelivery.content(event),
                            Long.toString(event.position()),
                            event.position()))
            .toList();
    List<OutboundDelivery> alive =
        events.stream().filter(event -> !event.isExpired(time.expiryTime())).toList();
    // The position would pass an event for good that only a wrong clock takes for expired.
    if (alive.size() < events.size() && !time.agrees()) {
      throw ExpiryClock.clocksDiffer();
    }
    return new Page(
        alive, matches.position(), matches.hasMore(), page.lastPosition() + 1, needed.get());
  }

  /** Ends the page early if the selector is slow, because other links wait for this thread. */
  private Matches matchesIn(EventPage page, List<PublishedEvent> shown) {
    List<PublishedEvent> selected = new ArrayList<>();
    Deadline end = Deadline.in(SelectorTimer.LIMIT);
    for (PublishedEvent event : shown) {
      if (selects(event)) {
        selected.add(event);
      }
      if (end.isOver() && event.position() < page.position()) {
        return new Matches(selected, event.position(), true);
      }
    }
    return new Matches(selected, page.position(), page.hasMore());
  }

  private List<PublishedEvent> shownTo(
      Caller caller, TopicEntry entry, List<PublishedEvent> events) {
    if (!complete) {
      return services.topics().shownTo(caller, entry, events);
    }
    services.protectedContent().requireReader(caller, topic, entry.protection());
    return events;
  }

  /** The event is as the caller gets it, so it has no header that is hidden from the caller. */
  private boolean selects(PublishedEvent event) {
    return selector == null
        || selector.matches(
            new MessageFields(
                MessageHead.of(event.headers(), event.amqp()),
                MessageFields.RowFields.ofEvent(
                    event.eventId(), event.publishedAt(), event.type(), event.key()),
                Protection.NONE));
  }

  @Override
  public CompletionStage<List<? extends RequestDecision<?>>> settle(
      Caller caller, Settlement how, List<DeliverySettlement> deliveries) {
    return withoutEffect(deliveries);
  }
}

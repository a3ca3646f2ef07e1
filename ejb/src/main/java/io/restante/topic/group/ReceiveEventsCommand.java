package io.restante.topic.group;

import io.restante.access.Protection;
import io.restante.engine.body.PageLimit;
import io.restante.engine.command.Command;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.idempotency.StoredReceive;
import io.restante.engine.notification.LongPoll;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.queue.ReceiveRequest;
import io.restante.topic.PublishedEvent;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.GroupProgress;
import io.restante.topic.group.store.UnfinishedEvent;
import io.restante.topic.store.StoredEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * A command that leases events of one group. A repeated request gets the same deliveries again.
 *
 * @param hidden the protected parts that the caller must not get
 * @param waits whether the caller waits if there are no events
 * @param present returns false if the client has disconnected. Then no event is leased
 * @param excluded events that were examined while the caller waited, or null
 * @param memory see {@link PageLimit}
 * @param holder what the leases store as their holder: usually {@code principalId}
 */
record ReceiveEventsCommand(
    GroupEntry group,
    String principalId,
    ReceiveRequest request,
    Protection hidden,
    boolean waits,
    BooleanSupplier present,
    ExcludedEventRange excluded,
    int memory,
    String holder)
    implements Command<ReceiveEventsCommand.Received> {
  /**
   * The result of a receive.
   *
   * @param nextDue when an event can be leased again, for a caller that waits; null if there is
   *     none
   * @param examined how far the group has examined the topic; null if new events are of no use,
   *     because earlier ones cannot be leased
   * @param isDrained whether the caller waits, and no acknowledgement can make an event available
   */
  record Received(
      EventReceive.Page page,
      GroupProgress progress,
      Instant nextDue,
      ExcludedEventRange examined,
      int maxLeaseSeconds,
      boolean hasSelector,
      boolean isDrained) {}

  ReceiveEventsCommand withMemory(int bytes) {
    return new ReceiveEventsCommand(
        group, principalId, request, hidden, waits, present, excluded, bytes, holder);
  }

  /** Returns this command with another holder of its leases than the principal. */
  ReceiveEventsCommand heldBy(String other) {
    return new ReceiveEventsCommand(
        group, principalId, request, hidden, waits, present, excluded, memory, other);
  }

  @Override
  public boolean isLarge() {
    return new PageLimit(request, memory).isLarge();
  }

  @Override
  public Phase phase() {
    return Phase.RECEIVE;
  }

  @Override
  public Collection<ResourceId> resources() {
    return List.of(group.resource());
  }

  @Override
  public RequestSize size() {
    return new RequestSize(SettlePageCommand.units(request.maxMessages()), 0);
  }

  @Override
  public void declare(UnitOfWork work) {
    key().ifPresent(LockedGroups.of(work).storedReceives()::expect);
  }

  @Override
  public Received execute(UnitOfWork work) {
    LockedGroups groups = LockedGroups.of(work);
    LockedGroup locked = groups.group(group);
    if (!present.getAsBoolean()) {
      // The client may only lack memory for a moment, so it must not wait for the next arrival.
      return new Received(
          EventReceive.Page.of(List.of()),
          locked.progress(),
          locked.now(),
          null,
          locked.settings().maxLeaseSeconds(),
          false,
          false);
    }
    if (locked.selection().reads(hidden)) {
      throw new RestanteException(
          ErrorCode.FORBIDDEN,
          "The selector of the group names a protected header. You need the capability protected:read.");
    }
    Optional<StoredReceive> earlier = key().flatMap(groups.storedReceives()::find);
    if (earlier.isPresent()) {
      work.requireFlush();
      return received(groups, locked, repeat(groups, locked, earlier.get()));
    }
    locked.beginReceive();
    if (excluded != null) {
      groups.skip(locked, excluded);
    }
    EventReceive.Page page =
        new EventReceive(groups, locked, holder, new PageLimit(request, memory)).run();
    if (!page.leased().isEmpty()) {
      key()
          .map(key -> stored(key, page, work.time().laterTime()))
          .ifPresent(groups.storedReceives()::add);
    }
    return received(groups, locked, page);
  }

  private Received received(LockedGroups groups, LockedGroup locked, EventReceive.Page page) {
    GroupProgress progress = locked.progress();
    boolean atEnd = progress.window().issued() + 1 >= locked.topicEnd();
    Instant nextDue = null;
    if (page.leased().isEmpty() && waits) {
      // With room in the window, a receive also ends before an event that a replica does not show
      // yet.
      boolean isBlocked = page.neededBytes() != null || (!atEnd && locked.hasRoom());
      nextDue = LongPoll.retryAt(locked.now(), groups.nextDue(locked), isBlocked);
    }
    return new Received(
        page,
        progress,
        nextDue,
        atEnd ? ExcludedEventRange.none(progress, locked.settings().filter()) : null,
        locked.settings().maxLeaseSeconds(),
        locked.selection().hasSelector(),
        atEnd && waits && page.leased().isEmpty() && !locked.order().mayHaveWaitingEvents());
  }

  /** Returns the deliveries of an earlier receive again. */
  private EventReceive.Page repeat(LockedGroups groups, LockedGroup locked, StoredReceive earlier) {
    List<StoredReceive.Lease> leases = earlier.leasesFor(request.fingerprint());
    groups.track(
        leases.stream()
            .map(lease -> new UnfinishedEvent.Key(group.id(), lease.number()))
            .collect(Collectors.toSet()));
    List<UnfinishedEvent> held =
        leases.stream()
            .map(
                lease ->
                    locked
                        .events()
                        .requireLeased(
                            lease.number(), lease.fence(), locked.now(), "Use a new requestId."))
            .toList();
    EventCache cache = groups.cache();
    Map<Long, StoredEvent> events = cache.stored(group.topicId(), held);
    if (!cache.reserve(events.values().stream().mapToLong(StoredEvent::bytes).sum())) {
      return EventReceive.Page.POSTPONED;
    }
    cache.readContents(group.topicId(), events.values());
    List<LeasedEvent> leased = new ArrayList<>();
    for (UnfinishedEvent event : held) {
      Optional<PublishedEvent> content = cache.content(events.get(event.position()));
      if (content.isEmpty()) {
        throw new RestanteException(
            ErrorCode.STORAGE_DAMAGED, "An event cannot be decrypted. Use a new requestId.");
      }
      leased.add(new LeasedEvent(event, content.get()));
    }
    return EventReceive.Page.of(leased);
  }

  private Optional<StoredReceive.Key> key() {
    return StoredReceive.Key.of(group.id(), principalId, request.requestId());
  }

  private StoredReceive stored(StoredReceive.Key key, EventReceive.Page page, Instant now) {
    List<StoredReceive.Lease> leases =
        page.leased().stream()
            .map(LeasedEvent::lease)
            .map(event -> new StoredReceive.Lease(event.position(), event.fence()))
            .toList();
    return StoredReceive.of(key, request.fingerprint(), leases, now);
  }
}

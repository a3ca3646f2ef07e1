package io.restante.topic.group;

import io.restante.engine.body.PageMemory;
import io.restante.engine.idempotency.StoredReceiveStore;
import io.restante.error.NotFoundException;
import io.restante.platform.time.ExpiryClock;
import io.restante.topic.EventFilter;
import io.restante.topic.GroupAddress;
import io.restante.topic.GroupSettings;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.group.store.StoredGroup;
import io.restante.topic.group.store.TopicSegment;
import io.restante.topic.group.store.UnfinishedEventStore;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.EventFilterEvaluator;
import io.restante.topic.store.EventStore;
import io.restante.topic.store.StoredEvent;
import io.restante.topic.store.TopicCounters;
import io.restante.topic.store.TopicStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** A reader of groups that takes no locks. It sees only what is committed. */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class GroupReader {

  @Inject private GroupStore store;
  @Inject private UnfinishedEventStore unfinished;
  @Inject private StoredReceiveStore.OfGroups receives;
  @Inject private TopicStore topics;
  @Inject private EventStore events;
  @Inject private EventEncryption encryption;
  @Inject private PageMemory memory;
  @Inject private Clock clock;
  @Inject private ExpiryClock expiryClock;

  public Optional<GroupEntry> find(GroupAddress address) {
    return store.find(address);
  }

  /** Returns the entries of those groups that exist. */
  public List<GroupEntry> entries(Collection<Long> ids) {
    return ids.isEmpty() ? List.of() : store.entries(ids);
  }

  /** Returns groups with events that have failed for good, because their last lease has expired. */
  public List<Long> withExhausted() {
    return unfinished.groupsWithExhausted(clock.instant());
  }

  /**
   * Returns running groups with a filter and with events to examine, which had no receive for some
   * time.
   */
  public List<StoredGroup> idleWithFilter(long afterId, Duration idle, int limit) {
    return store.idleWithFilter(afterId, clock.instant().minus(idle), limit);
  }

  /**
   * Returns the retained events from a position on. Reads the end of the topic first, so it misses
   * none (ADR 2).
   */
  public TopicSegment eventsFrom(long topicId, long position, int limit) {
    Optional<TopicCounters> topic = topics.counters(topicId);
    long first = Math.max(position, topic.map(TopicCounters::firstPosition).orElse(position));
    long end = topic.map(TopicCounters::nextPosition).orElse(position);
    TopicSegment run =
        TopicSegment.read(events, new EventStore.Range(topicId, first, end, null, null), limit);
    return new TopicSegment(topicId, position, run.end(), run.events());
  }

  /**
   * Extends a range over a segment, also past the events that a selector excludes. It decrypts a
   * limited number of bytes, for a limited time. It ignores a selector that names a protected
   * header, because the checkpoint would show each administrator of the group which event matches.
   */
  public ExcludedEventRange extend(ExcludedEventRange excluded, TopicSegment run) {
    EventFilter filter = excluded.filter();
    if (filter.selector() == null
        || excluded.covers(run)
        || run.first() > excluded.through()
        || topics
            .topic(run.topicId())
            .filter(topic -> !EventFilterEvaluator.reads(filter, topic.protection()))
            .isEmpty()) {
      return excluded.extend(run);
    }
    List<StoredEvent> next =
        run.events().stream().filter(event -> event.position() > excluded.through()).toList();
    EventFilterEvaluator.FilterResult part =
        memory.read(
            PageMemory.MAX_PAGE_BYTES,
            () ->
                new EventFilterEvaluator(filter, events, encryption)
                    .first(next, PageMemory.MAX_PAGE_BYTES, false));
    long last = part.decided() == 0 ? excluded.through() : next.get(part.decided() - 1).position();
    Set<Long> selected =
        part.selected().stream().map(StoredEvent::position).collect(Collectors.toSet());
    return excluded.extend(
        run, event -> event.position() > last || selected.contains(event.position()));
  }

  /** Deletes up to {@code limit} old stored receives. Returns how many. */
  @TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
  public int pruneReceives(int limit) {
    return receives.prune(expiryClock.deletionTime(), limit);
  }

  public GroupSettings settings(GroupEntry group) {
    return store.group(group.id()).orElseThrow(NotFoundException::new).settings();
  }
}

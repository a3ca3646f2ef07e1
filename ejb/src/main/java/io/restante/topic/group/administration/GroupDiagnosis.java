package io.restante.topic.group.administration;

import io.restante.engine.resource.HolderStore;
import io.restante.error.NotFoundException;
import io.restante.topic.EventFilter;
import io.restante.topic.EventStatus;
import io.restante.topic.EventStatus.EventState;
import io.restante.topic.GroupAddress;
import io.restante.topic.GroupSettings;
import io.restante.topic.GroupState;
import io.restante.topic.Idle;
import io.restante.topic.TopicAddress;
import io.restante.topic.group.store.BusyKey;
import io.restante.topic.group.store.BusyKeyStore;
import io.restante.topic.group.store.DeadEventStore;
import io.restante.topic.group.store.GroupProgress;
import io.restante.topic.group.store.StoredGroup;
import io.restante.topic.group.store.UnfinishedEvent;
import io.restante.topic.group.store.UnfinishedEventRange;
import io.restante.topic.group.store.UnfinishedEventStore;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.EventFilterEvaluator;
import io.restante.topic.store.EventStore;
import io.restante.topic.store.EventTotals;
import io.restante.topic.store.StoredEvent;
import io.restante.topic.store.TopicCounters;
import io.restante.topic.store.TopicStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Explains how far a group has come, and why it does not deliver an event. Reads with several
 * statements and without locks, so the results are for people and not for decisions.
 */
@ApplicationScoped
class GroupDiagnosis {

  static final Duration CONSUMER_TIMEOUT = Duration.ofSeconds(60);
  private static final int MAX_EXAMINED = 100;

  @Inject private UnfinishedEventStore unfinished;
  @Inject private BusyKeyStore keys;
  @Inject private DeadEventStore dead;
  @Inject private EventStore events;
  @Inject private EventEncryption encryption;
  @Inject private TopicStore topics;
  @Inject private HolderStore holders;
  @Inject private Clock clock;

  GroupState state(TopicAddress topic, StoredGroup stored) {
    GroupProgress progress = stored.progress();
    GroupSettings settings = stored.group().settings();
    BusyKeyStore.Waiting waiting =
        settings.isStrict() ? keys.waiting(progress.groupId()) : new BusyKeyStore.Waiting(0, 0);
    return new GroupState(
        new GroupAddress(topic, stored.group().name()),
        settings,
        progress.pause() != null,
        progress.inconsistentSince() != null,
        progress.generation(),
        progress.checkpoint(),
        progress.window().issued(),
        progress.unfinished(),
        progress.deadLetters(),
        lag(progress, waiting.passedOver()),
        whyStopped(stored).or(() -> whyIdle(stored, waiting.firstHead())).orElse(null),
        stored.group().createdAt(),
        neededBytes(stored));
  }

  /**
   * Returns the size of the next event, or null if there is none among the next 100. With a
   * selector, only an event that comes again counts.
   */
  private Integer neededBytes(StoredGroup stored) {
    GroupProgress progress = stored.progress();
    Optional<StoredEvent> again =
        unfinished
            .due(progress.groupId(), progress.firstDue(), clock.instant(), MAX_EXAMINED)
            .stream()
            .map(UnfinishedEventRange::position)
            .min(Comparator.naturalOrder())
            .flatMap(position -> event(progress, position));
    EventStore.Range unread =
        new EventStore.Range(
            progress.topicId(), progress.window().issued() + 1, stored.nextPosition(), null, null);
    EventFilter filter = stored.group().settings().filter();
    if (filter.selector() != null) {
      return again.map(StoredEvent::bytes).orElse(null);
    }
    return again
        .or(
            () ->
                events.withoutBodies(unread, filter.selectsAll() ? 1 : MAX_EXAMINED).stream()
                    .filter(event -> event.matches(filter))
                    .findFirst())
        .map(StoredEvent::bytes)
        .orElse(null);
  }

  private GroupState.Lag lag(GroupProgress progress, long passedOver) {
    TopicCounters topic = topics.counters(progress.topicId()).orElseThrow(NotFoundException::new);
    long examined = eventsUpTo(topic, progress.window().issued());
    long finishedBytes =
        totals(topic, progress.checkpoint()).map(EventTotals::bytes).orElse(topic.removedBytes());
    long seconds =
        events
            .firstFrom(topic.topicId(), Math.max(progress.checkpoint() + 1, topic.firstPosition()))
            .map(oldest -> Duration.between(oldest.publishedAt(), clock.instant()).toSeconds())
            .orElse(0L);
    return new GroupState.Lag(
        progress.unfinished() + passedOver + topic.totalEvents() - examined,
        topic.totalBytes() - finishedBytes,
        Math.max(0, seconds));
  }

  /** Returns what a seek to the place after a position does to a locked group. */
  SeekEffect seekEffect(
      TopicCounters topic, GroupProgress progress, GroupSettings settings, long after) {
    long before = eventsUpTo(topic, after);
    long unread = Math.max(0, before - eventsUpTo(topic, progress.window().issued()));
    // Events that wait for their keys have no rows, so only their total is known.
    long waiting = settings.isStrict() ? keys.waiting(progress.groupId()).passedOver() : 0;
    long passed = Math.max(0, before - eventsUpTo(topic, progress.checkpoint()));
    return new SeekEffect(
        after,
        unread + unfinished.countUpTo(progress.groupId(), after) + Math.min(waiting, passed),
        topic.totalEvents() - before,
        dead.countAfter(progress.groupId(), after),
        settings.filter().selectsAll() && waiting == 0);
  }

  private long eventsUpTo(TopicCounters topic, long position) {
    return totals(topic, position).map(EventTotals::events).orElse(topic.removedEvents());
  }

  /** Returns the totals up to a position, or nothing if all these events are removed. */
  private Optional<EventTotals> totals(TopicCounters topic, long position) {
    return events
        .lastUpTo(topic.topicId(), position)
        .filter(last -> last.position() >= topic.firstPosition());
  }

  /** Returns why the group refuses receives. */
  private Optional<Idle> whyStopped(StoredGroup stored) {
    GroupProgress progress = stored.progress();
    if (progress.inconsistentSince() != null || stored.topicInconsistent()) {
      return Optional.of(Idle.of(Idle.Why.INCONSISTENT));
    }
    if (stored.hasLostEvents()) {
      return Optional.of(Idle.of(Idle.Why.HISTORY_LOST));
    }
    if (stored.topicPaused()) {
      return Optional.of(Idle.of(Idle.Why.TOPIC_PAUSED));
    }
    if (progress.pause() == GroupProgress.Pause.DEAD_LETTER) {
      return Optional.of(
          because(Idle.Why.ATTEMPTS_EXHAUSTED, progress, unfinished.pausing(progress.groupId())));
    }
    return Optional.ofNullable(progress.pause()).map(pause -> Idle.of(Idle.Why.PAUSED));
  }

  /** Returns why a group that accepts receives delivers nothing. */
  private Optional<Idle> whyIdle(StoredGroup stored, long firstHead) {
    GroupProgress progress = stored.progress();
    Instant now = clock.instant();
    boolean hasNew =
        events.firstFrom(progress.topicId(), progress.window().issued() + 1).isPresent();
    boolean hasRoom = progress.window().room(stored.group().settings().maxWindow()) > 0;
    if ((hasNew && hasRoom)
        || !unfinished.due(progress.groupId(), progress.firstDue(), now, 1).isEmpty()) {
      return progress.receivedAt().plus(CONSUMER_TIMEOUT).isAfter(now)
          ? Optional.empty()
          : Optional.of(Idle.of(Idle.Why.NO_CONSUMER));
    }
    if (!hasRoom) {
      return Optional.of(
          because(Idle.Why.WINDOW_FULL, progress, row(progress, progress.checkpoint() + 1)));
    }
    Optional<UnfinishedEvent> scheduled = unfinished.scheduled(progress.groupId(), now);
    if (scheduled.isPresent()) {
      return Optional.of(because(Idle.Why.SCHEDULED, progress, scheduled));
    }
    return Optional.of(
        firstHead == 0
            ? Idle.of(Idle.Why.CAUGHT_UP)
            : because(Idle.Why.KEYS_BUSY, progress, row(progress, firstHead)));
  }

  private Idle because(Idle.Why why, GroupProgress progress, Optional<UnfinishedEvent> cause) {
    return cause
        .map(this::statusOf)
        .map(
            status ->
                new Idle(
                    why,
                    status.position(),
                    event(progress, status.position()).map(StoredEvent::key).orElse(null),
                    status.holder(),
                    status.until()))
        .orElse(Idle.of(why));
  }

  /**
   * Returns the state of an event in a group.
   *
   * @throws io.restante.error.RestanteException as a read of this event from the topic, unless the
   *     group still has it
   */
  EventStatus status(StoredGroup stored, long position) {
    GroupProgress progress = stored.progress();
    Optional<UnfinishedEvent> row = row(progress, position);
    if (row.isPresent()) {
      return statusOf(row.get());
    }
    if (!dead.at(progress.groupId(), List.of(position)).isEmpty()) {
      return EventStatus.of(position, EventState.DEAD_LETTERED);
    }
    topics
        .counters(progress.topicId())
        .orElseThrow(NotFoundException::new)
        .requireEvent("position", position);
    StoredEvent event = event(progress, position).orElseThrow(NotFoundException::new);
    if (position > progress.window().issued()) {
      return EventStatus.of(position, EventState.NEW);
    }
    if (new EventFilterEvaluator(stored.group().settings().filter(), events, encryption)
        .selected(List.of(event), 1)
        .isEmpty()) {
      return EventStatus.of(position, EventState.FILTERED);
    }
    return key(progress.groupId(), event.key())
        .filter(key -> key.passesOver(position))
        .map(key -> new EventStatus(position, EventState.WAITING, null, null, key.head()))
        .orElse(EventStatus.of(position, EventState.ACKED));
  }

  private EventStatus statusOf(UnfinishedEvent event) {
    long position = event.position();
    return switch (event.isAvailable(clock.instant())
        ? UnfinishedEvent.State.READY
        : event.state()) {
      case READY -> EventStatus.of(position, EventState.READY);
      case LEASED ->
          new EventStatus(
              position,
              EventState.LEASED,
              holders.principalOf(event.holder()),
              event.dueAt(),
              null);
      case SCHEDULED -> new EventStatus(position, EventState.SCHEDULED, null, event.dueAt(), null);
      case WAITING ->
          new EventStatus(
              position,
              EventState.WAITING,
              null,
              null,
              key(event.key().groupId(), event.eventKey()).map(BusyKey::head).orElse(null));
      case PAUSING, BLOCKING -> EventStatus.of(position, EventState.DEAD_LETTERED);
    };
  }

  private Optional<UnfinishedEvent> row(GroupProgress progress, long position) {
    return unfinished.find(List.of(new UnfinishedEvent.Key(progress.groupId(), position))).stream()
        .findFirst()
        .map(range -> range.at(position));
  }

  private Optional<StoredEvent> event(GroupProgress progress, long position) {
    return Optional.ofNullable(events.at(progress.topicId(), List.of(position)).get(position));
  }

  private Optional<BusyKey> key(long groupId, String key) {
    return keys.find(groupId, Stream.ofNullable(key).toList()).stream().findFirst();
  }
}

package io.restante.topic.service;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.platform.time.ExpiryClock;
import io.restante.topic.NeededBy;
import io.restante.topic.TopicSettings;
import io.restante.topic.WhenFull;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.store.EventStore;
import io.restante.topic.store.EventTotals;
import io.restante.topic.store.LatestEventStore;
import io.restante.topic.store.LatestEventTotals;
import io.restante.topic.store.TopicCounters;
import io.restante.topic.store.TruncationPoint;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Removes the oldest events of a topic, for purges, retention and {@link WhenFull}. Decides how far
 * the consumer groups allow a truncation.
 *
 * <p>A transaction that truncates has locked the topic. It reads the positions that groups still
 * need without locks. This is safe because each operation that moves such a position back locks the
 * topic, too.
 */
@ApplicationScoped
public class TopicTruncation {

  /** With {@code latestPerKey}, the transaction of a request removes at most this many events. */
  public static final int MAX_EVENTS = 10_000;

  /** With {@code latestPerKey}, a transaction copies at most this many bytes. */
  private static final int MAX_BYTES = 32 << 20;

  /** A full topic removes at least this part of the events. */
  private static final int MIN_DROP_DIVISOR = 10;

  @Inject private EventStore events;
  @Inject private LatestEventStore latest;
  @Inject private GroupStore groups;
  @Inject private ExpiryClock expiryClock;

  /**
   * The end of a truncation, as the groups allow it.
   *
   * @param through the last position that may be removed
   * @param group the group that prevents a longer truncation, or null if the whole truncation is
   *     allowed
   */
  public record Limit(long through, String group) {}

  /**
   * Returns how far the groups allow a truncation that should end at a position. An event may be
   * removed if no group needs it, or if it is older than {@code pinSeconds}.
   */
  public Limit limit(TopicCounters topic, TopicSettings settings, long through) {
    return needUpTo(topic, through)
        .map(
            need ->
                new Limit(
                    Math.max(need.checkpoint(), beyondPinSeconds(topic, settings)), need.group()))
        .filter(limit -> limit.through() < through)
        .orElse(new Limit(through, null));
  }

  /**
   * Returns how far a purge may remove events.
   *
   * @param end the position after the last event that is stored
   * @throws RestanteException RESOURCE_EXHAUSTED if a group needs one of the events, and the purge
   *     neither stops before it nor is forced
   */
  public Limit limit(TopicCounters topic, TopicSettings settings, TopicPurge purge, long end) {
    topic.requireGeneration(purge.expectedGeneration());
    if (topic.storedEvents() == 0 || topic.firstPosition() >= end) {
      throw new ValidationFailedException("through", "names no event, because the topic has none");
    }
    if (purge.through() < topic.firstPosition() || purge.through() >= end) {
      throw new ValidationFailedException(
          "through", "must be %d to %d".formatted(topic.firstPosition(), end - 1));
    }
    Limit limit =
        purge.force() ? new Limit(purge.through(), null) : limit(topic, settings, purge.through());
    if (limit.group() != null && !purge.upToNeeded()) {
      throw new RestanteException(
          ErrorCode.RESOURCE_EXHAUSTED,
          "The group %s needs the events after position %d. Nothing was removed."
              .formatted(limit.group(), limit.through()));
    }
    return limit;
  }

  /** Returns true if a group needs one of the events up to a position, however old it is. */
  public boolean isNeeded(TopicCounters topic, long through) {
    return needUpTo(topic, through).isPresent();
  }

  /** Returns the group that needs the oldest event. Needs no lock. */
  public Optional<NeededBy> neededBy(TopicCounters topic) {
    return needUpTo(topic, topic.nextPosition() - 1)
        .flatMap(
            need ->
                events
                    .firstFrom(topic.topicId(), need.checkpoint() + 1)
                    .map(event -> new NeededBy(need.group(), event.publishedAt())));
  }

  /**
   * Returns the last retained event up to a position. In the gap after a restore, positions have no
   * events.
   */
  public Optional<EventTotals> lastRetained(TopicCounters topic, long through) {
    return events
        .lastUpTo(topic.topicId(), through)
        .filter(last -> last.position() >= topic.firstPosition());
  }

  /**
   * Removes events up to a position, as far as the latest events have room. Returns the new
   * counters, which the caller must save.
   *
   * @param maxEvents with {@code latestPerKey}, the greatest number of events to remove
   */
  public TopicCounters remove(
      TopicCounters topic, TopicSettings settings, long through, int maxEvents) {
    List<TruncationPoint> cuts = possible(topic, settings, through, maxEvents);
    TopicCounters after = cuts.isEmpty() ? topic : topic.truncate(cuts.get(cuts.size() - 1));
    keepLatest(topic.firstPosition(), after, settings);
    return after;
  }

  /**
   * Copies the latest events of a truncation that began at {@code first}, if the topic keeps them.
   */
  void keepLatest(long first, TopicCounters after, TopicSettings settings) {
    if (settings.latestPerKey() && first < after.firstPosition()) {
      latest.keep(after.topicId(), first, after.firstPosition());
    }
  }

  /**
   * Returns the truncations by which a full topic may make room for new events, the shortest first.
   */
  List<TruncationPoint> forRoom(
      TopicCounters topic, TopicSettings settings, int newEvents, long newBytes) {
    long tooMany = topic.storedEvents() + newEvents - settings.maxEvents();
    long part =
        settings.latestPerKey()
            ? 0
            : (topic.storedEvents() + MIN_DROP_DIVISOR - 1) / MIN_DROP_DIVISOR;
    long leastEvents = topic.removedEvents() + Math.max(tooMany, part);
    long leastBytes = topic.totalBytes() + newBytes - settings.maxBytes();
    long wanted =
        events
            .first(
                topic.topicId(),
                topic.firstPosition(),
                topic.nextPosition(),
                event -> event.events() >= leastEvents && event.bytes() >= leastBytes)
            .map(EventTotals::position)
            .orElse(topic.nextPosition() - 1);
    long through =
        settings.whenFull() == WhenFull.DROP_FINISHED
            ? needUpTo(topic, wanted).map(GroupStore.RetentionHold::checkpoint).orElse(wanted)
            : limit(topic, settings, wanted).through();
    return possible(topic, settings, through, MAX_EVENTS);
  }

  /**
   * Returns the truncation up to a position. With {@code latestPerKey}, returns all truncations up
   * to it after which the latest events fit, the shortest first.
   */
  private List<TruncationPoint> possible(
      TopicCounters topic, TopicSettings settings, long through, int maxEvents) {
    if (!settings.latestPerKey()) {
      return lastRetained(topic, through)
          .map(last -> new TruncationPoint(last, LatestEventTotals.NONE))
          .stream()
          .toList();
    }
    List<TruncationPoint> cuts = new ArrayList<>();
    Map<String, Integer> bytesOfKeys = new HashMap<>();
    LatestEventTotals totals = topic.latest();
    for (LatestEventStore.Replacement next : latest.replacements(topic, through, maxEvents)) {
      if (next.event().bytes() - topic.removedBytes() > MAX_BYTES) {
        break;
      }
      if (next.key() != null) {
        totals =
            totals.replace(
                bytesOfKeys.getOrDefault(next.key(), next.storedBytes()), next.newBytes());
        bytesOfKeys.put(next.key(), next.newBytes());
      }
      if (totals.fit(settings, topic.latest())) {
        cuts.add(new TruncationPoint(next.event(), totals));
      }
    }
    return List.copyOf(cuts);
  }

  private Optional<GroupStore.RetentionHold> needUpTo(TopicCounters topic, long through) {
    return groups
        .oldestNeed(topic.topicId(), topic.firstPosition())
        .filter(need -> need.checkpoint() < through);
  }

  /** Returns the position up to which events are older than {@code pinSeconds}. */
  private long beyondPinSeconds(TopicCounters topic, TopicSettings settings) {
    return settings.pinSeconds() == 0
        ? 0
        : events.publishedUntil(
            topic, expiryClock.deletionTime().minusSeconds(settings.pinSeconds()));
  }
}

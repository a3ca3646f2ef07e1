package io.restante.topic.group;

import io.restante.engine.body.PageLimit;
import io.restante.error.ErrorCode;
import io.restante.platform.keys.MissingKeyException;
import io.restante.queue.ReceiveRequest;
import io.restante.topic.group.store.TopicSegment;
import io.restante.topic.group.store.UnfinishedEvent;
import io.restante.topic.store.EventFilterEvaluator;
import io.restante.topic.store.StoredEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * One receive of a locked group. It leases events that are available again, and then new events of
 * the topic, each by ascending position.
 */
final class EventReceive {

  private static final int MAX_EXAMINED = 10_000;
  private static final int MAX_FETCH_SIZE = 1_000;

  /** The most events of a receive if a selector decrypts them. */
  private static final int MAX_DECRYPTED = 4_000;

  /** Another read costs about as much as this many events. */
  private static final int MIN_DECRYPTED_AT_ONCE = 32;

  private final LockedGroups groups;
  private final LockedGroup group;
  private final String holder;
  private final ReceiveRequest request;
  private final PageLimit pageLimit;
  private final Duration lease;
  private final List<LeasedEvent> leased = new ArrayList<>();

  /** The events to lease next, each with its row in the topic, or with null if that is missing. */
  private final Map<UnfinishedEvent, StoredEvent> chosen = new LinkedHashMap<>();

  private long bytes;
  private int examined;
  private long decrypted;
  private boolean ended;
  private boolean postponed;
  private Integer neededBytes;

  /** Whether a forced purge has removed an event during this receive. */
  private boolean lost;

  EventReceive(LockedGroups groups, LockedGroup group, String holder, PageLimit pageLimit) {
    this.pageLimit = pageLimit;
    this.groups = groups;
    this.group = group;
    this.holder = holder;
    this.request = pageLimit.request();
    this.lease =
        group.settings().requireLease(request.leaseWithin(group.settings().maxLeaseSeconds()));
  }

  /**
   * The result of a receive.
   *
   * @param postponed whether it got nothing because the transaction has no more memory for events.
   *     The caller must repeat the receive
   * @param hasMore whether another receive may find events that this one has not examined
   * @param neededBytes the size of the first event, if it got nothing because it is too large. If
   *     the page is also postponed, only the memory for this event is missing
   */
  record Page(List<LeasedEvent> leased, boolean postponed, boolean hasMore, Integer neededBytes) {

    static final Page POSTPONED = new Page(List.of(), true, true, null);

    static Page of(List<LeasedEvent> leased) {
      return new Page(leased, false, false, null);
    }
  }

  Page run() {
    groups.readDue(group);
    chooseAvailable();
    leaseChosen();
    int wanted = request.maxMessages() - leased.size();
    int limit = wanted;
    while (wantsNewEvent() && group.window().issued() + 1 < group.topicEnd() && mayExamine()) {
      chooseNew(groups.cache().next(group, limit), limit);
      leaseChosen();
      limit = nextLimit(limit, wanted);
    }
    if (leased.size() > 1) {
      group.events().join(leased);
    }
    if (postponed && leased.isEmpty()) {
      return new Page(List.of(), true, true, neededBytes);
    }
    return new Page(
        leased,
        false,
        !ended && (!mayExamine() || !group.events().knowsAllDue()),
        leased.isEmpty() ? neededBytes : null);
  }

  /**
   * Returns how many events to examine next. The next receive decrypts the events behind a full
   * page again. So with a selector, the share of the matches so far limits the number.
   *
   * @param wanted how many new events the page had room for at the start
   */
  private int nextLimit(int limit, int wanted) {
    int grown = Math.min(4 * limit, MAX_FETCH_SIZE);
    if (!group.selection().hasSelector()) {
      return grown;
    }
    int missing = request.maxMessages() - leased.size();
    int expected = missing * examined / Math.max(1, wanted - missing);
    // The minimum rises, so that few reads pass a long range without matches.
    int least = Math.max(MIN_DECRYPTED_AT_ONCE, examined / 8);
    return Math.min(Math.min(grown, MAX_DECRYPTED - examined), Math.max(expected, least));
  }

  private boolean mayExamine() {
    return group.selection().hasSelector()
        ? examined < MAX_DECRYPTED
            && decrypted < EventFilterEvaluator.MAX_DECRYPTED_BYTES
            && group.selection().hasTime()
        : examined < MAX_EXAMINED;
  }

  private boolean wantsNewEvent() {
    return !ended
        && !group.isPaused()
        && group.hasRoom()
        && leased.size() + chosen.size() < request.maxMessages();
  }

  /**
   * Chooses events with rows. An event is alone at its last attempt, so that no other event can
   * make it fail.
   */
  private void chooseAvailable() {
    List<UnfinishedEvent> available =
        group.events().all().stream()
            .filter(event -> event.isAvailable(group.now()))
            .filter(group::applyDueTransition)
            .limit(request.maxMessages())
            .toList();
    Map<Long, StoredEvent> events = groups.cache().stored(group.topicId(), available);
    if (isTooSlow(events.values())) {
      repeatAsSlowReceive();
      return;
    }
    for (UnfinishedEvent event : available) {
      StoredEvent stored = events.get(event.position());
      boolean last = event.attempts() > 0 && event.attempts() + 1 >= group.settings().maxAttempts();
      if (ended || (last && !chosen.isEmpty()) || (stored != null && !fits(stored))) {
        ended = true;
        return;
      }
      chosen.put(event, stored);
      ended = last;
    }
  }

  /** Examines events, and chooses those that the filter selects and whose keys are free. */
  private void chooseNew(TopicSegment run, int limit) {
    long issued = group.window().issued();
    boolean nextIsUnseen = run.end() <= issued + 1;
    if (nextIsUnseen || (run.hasGaps() && group.hasLostEventsNow())) {
      ended = true;
      return;
    }
    List<StoredEvent> unexamined =
        run.events().stream().filter(event -> event.position() > issued).toList();
    EventFilterEvaluator.FilterResult part = decideFirst(unexamined, limit);
    List<StoredEvent> selected = part.selected();
    if (isTooSlow(selected)) {
      repeatAsSlowReceive();
      return;
    }
    StrictKeyOrder order = group.order();
    order.read(selected);
    for (StoredEvent event : selected) {
      if (!wantsNewEvent() || (order.isFree(event) && !fits(event))) {
        group.examine(event.position() - 1);
        return;
      }
      if (order.isFree(event)) {
        chosen.put(group.take(event), event);
      } else if (order.passesOver(event)) {
        order.passOver(event);
      } else {
        // Only replayed or redriven events keep the key busy, and they do not hold the checkpoint.
        group.take(event);
      }
    }
    group.examine(
        part.decided() == unexamined.size()
            ? run.end() - 1
            : unexamined.get(part.decided()).position() - 1);
  }

  /** Applies the filter to all events, or to as many as the limits for a selector allow. */
  private EventFilterEvaluator.FilterResult decideFirst(List<StoredEvent> events, int limit) {
    int most = group.selection().hasSelector() ? limit : events.size();
    try {
      EventFilterEvaluator.FilterResult part =
          group
              .selection()
              .first(
                  events.subList(0, Math.min(most, events.size())),
                  EventFilterEvaluator.MAX_DECRYPTED_BYTES - decrypted,
                  examined == 0 && !pageLimit.mustBeQuick());
      examined += part.decided();
      if (examined == 0 && !group.selection().hasTime()) {
        repeatAsSlowReceive();
      }
      decrypted += part.bytes();
      return part;
    } catch (MissingKeyException missing) {
      if (leased.isEmpty()) {
        throw missing;
      }
      ended = true;
      return new EventFilterEvaluator.FilterResult(List.of(), 0, 0);
    }
  }

  /**
   * Returns true if the page is still empty, and would be too slow with the first of some events.
   */
  private boolean isTooSlow(Collection<StoredEvent> events) {
    return leased.isEmpty()
        && pageLimit.isTooSlow(
            events.stream().limit(request.maxMessages()).mapToLong(StoredEvent::bytes).sum());
  }

  private void repeatAsSlowReceive() {
    ended = true;
    postponed = true;
    neededBytes = PageLimit.SLOW_RECEIVE;
  }

  /** Counts the bytes of an event. If it exceeds the response or the memory, ends the receive. */
  private boolean fits(StoredEvent event) {
    if (pageLimit.fits(bytes, event.bytes())) {
      postponed = !groups.cache().reserve(event.bytes());
      ended = postponed;
    } else {
      ended = true;
      if (!pageLimit.fits(0, event.bytes())) {
        neededBytes = event.bytes();
        postponed = pageLimit.lacksMemoryFor(event.bytes());
      }
    }
    bytes += event.bytes();
    return !ended;
  }

  /**
   * Leases the chosen events. If the content of one is missing or damaged, it becomes a dead
   * letter. If this node lacks its encryption key, it and all later ones stay available for other
   * nodes.
   *
   * @throws MissingKeyException if this node lacks the key of the first event
   */
  private void leaseChosen() {
    groups
        .cache()
        .readContents(group.topicId(), chosen.values().stream().filter(Objects::nonNull).toList());
    try {
      chosen.forEach(this::lease);
    } catch (MissingKeyException missing) {
      if (leased.isEmpty()) {
        throw missing;
      }
      ended = true;
    }
    chosen.clear();
  }

  private void lease(UnfinishedEvent event, StoredEvent stored) {
    if (!group.isPaused() && !lost) {
      groups
          .cache()
          .content(stored)
          .ifPresentOrElse(
              content -> leased.add(new LeasedEvent(group.lease(event, holder, lease), content)),
              () -> parkDamaged(event));
    }
  }

  private void parkDamaged(UnfinishedEvent event) {
    lost = group.hasLostEventsNow();
    if (lost) {
      ended = true;
    } else {
      group.park(event, ErrorCode.STORAGE_DAMAGED.name(), null);
    }
  }
}

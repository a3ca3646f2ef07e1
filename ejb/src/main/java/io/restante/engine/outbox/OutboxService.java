package io.restante.engine.outbox;

import io.restante.platform.time.ExpiryClock;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Changes the states of events. Each step is a short transaction with a fixed number of statements,
 * which locks only rows of events. docs/internals/state-machines.md has the results of a crash
 * between two steps.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class OutboxService {
  /**
   * The greatest number of published events of a type. If consumers carry out 50 in a second, all
   * of them are done within their two minutes.
   */
  private static final int MAX_PUBLISHED = 5_000;

  /** Broadcasts leave the other half to the other events of their type. */
  private static final int MAX_PUBLISHED_FOR_BROADCAST = MAX_PUBLISHED / 2;

  /** Broadcasts may have this number of published events in any case. */
  private static final int MIN_BROADCAST_SHARE = 500;

  @Inject private OutboxStore store;
  @Inject private Outbox outbox;
  @Inject @Any private Instance<OutboxFilter> filters;
  @Inject private OutboxConfig config;
  @Inject private Clock clock;
  @Inject private ExpiryClock expiryClock;

  /**
   * The result of a claim.
   *
   * @param events the events to publish
   * @param found how many events were due, including those that a filter has ended
   */
  public record Claim(List<DueOutboxEvent> events, int found) {}

  /** Returns the classes that may have due events, and the first due time of each. No locks. */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public Map<OutboxEventClass, Instant> due() {
    Instant now = clock.instant();
    Map<OutboxEventClass, Instant> due = new EnumMap<>(OutboxEventClass.class);
    for (OutboxEventClass events : OutboxEventClass.values()) {
      store.firstDue(events, now).ifPresent(first -> due.put(events, first));
    }
    return due;
  }

  /**
   * Claims due events, the oldest first. Several nodes get different ones. Claims no more than the
   * consumers can carry out before the events are taken back.
   */
  public Claim claim(OutboxEventClass events, Instant first, int limit) {
    Instant now = clock.instant();
    int room = Math.min(limit, room(events, now));
    List<OutboxEvent> due = room > 0 ? store.lockDue(events, first, now, room) : List.of();
    List<OutboxEvent> claimed = filter(events.type(), store.withFreeKeys(due), now);
    claimed.forEach(event -> event.claim(now));
    store.save(claimed);
    return new Claim(claimed.stream().map(OutboxEvent::due).toList(), due.size());
  }

  private int room(OutboxEventClass events, Instant now) {
    int limit = events == OutboxEventClass.BROADCAST ? MAX_PUBLISHED_FOR_BROADCAST : MAX_PUBLISHED;
    int room = limit - store.published(events.type(), now, limit);
    return room == 0 && events == OutboxEventClass.BROADCAST
        ? MIN_BROADCAST_SHARE - store.published(events, now, MIN_BROADCAST_SHARE)
        : room;
  }

  /** Ends the events that have nothing to do yet, and returns the others. */
  private List<OutboxEvent> filter(OutboxEventType type, List<OutboxEvent> locked, Instant now) {
    OutboxFilter filter =
        filters.stream().filter(each -> each.type() == type).findAny().orElse(null);
    if (filter == null || locked.isEmpty()) {
      return locked;
    }
    OutboxFilter.Decision decision =
        filter.decide(locked.stream().map(OutboxEvent::due).toList(), now);
    store.delete(new TreeSet<>(decision.needless()));
    outbox.insert(decision.replacements());
    return locked.stream().filter(event -> !decision.needless().contains(event.id())).toList();
  }

  /** Returns those of the events that a consumer may carry out. Takes no lock. */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public List<DueOutboxEvent> open(List<Long> eventIds) {
    return store.read(eventIds).stream().filter(OutboxEvent::isOpen).map(OutboxEvent::due).toList();
  }

  /** Does {@link Outbox#finish} in a transaction of its own. */
  public void finish(List<AttemptResult> results) {
    outbox.finish(results, clock.instant());
  }

  /**
   * Marks events as done that will never have an effect. Locks them by ascending id.
   *
   * @return the ids of the events that were not finished before
   */
  public SortedSet<Long> drop(SortedSet<Long> ids) {
    SortedSet<Long> open = new TreeSet<>(outbox.lockOpen(ids));
    outbox.done(open, clock.instant());
    return open;
  }

  /**
   * Takes back published events that were not carried out in time. This counts as a failed attempt,
   * except for a webhook.
   *
   * @return how many
   */
  public int reconcile(int limit) {
    Instant now = clock.instant();
    List<OutboxEvent> late = new ArrayList<>();
    for (OutboxEventType type : OutboxEventType.values()) {
      late.addAll(store.lockLate(type, now, limit - late.size()));
    }
    late.forEach(event -> event.aborted(OutboxEvent.NOT_HANDLED, now));
    outbox.save(late, now);
    return late.size();
  }

  /** Counts the events that are not done, by type and state. Takes no locks. */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public List<OutboxState.Count> unfinished() {
    return store.countUnfinished(clock.instant());
  }

  /** Deletes up to {@code limit} old finished events. Returns how many. */
  public int prune(int limit) {
    Instant now = expiryClock.deletionTime();
    int done = store.prune(OutboxEvent.State.DONE, now.minus(config.doneMaxAge()), limit);
    return done + store.prune(OutboxEvent.State.DEAD, now.minus(config.deadMaxAge()), limit - done);
  }
}

package io.restante.engine.outbox;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Changes the states of events. Each step is a short transaction, which locks only rows of events.
 * docs/internals/locks.md has the results of a crash between two steps.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class OutboxService {
  private static final Logger LOG = Logger.getLogger("io.restante.outbox.OutboxService");

  /**
   * The greatest number of published events of a type. If consumers carry out 50 in a second, all
   * of them are done within their two minutes.
   */
  private static final int MAX_PUBLISHED = 5_000;

  @Inject private OutboxStore store;
  @Inject private Outbox outbox;
  @Inject @Any private Instance<OutboxSubjectNames> subjects;
  @Inject private OutboxConfig config;
  @Inject private Clock clock;

  /** Returns the types that may have due events. Takes no locks. */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public List<EventType> due() {
    Instant now = clock.instant();
    return Stream.of(EventType.values()).filter(type -> store.anyDue(type, now)).toList();
  }

  /**
   * Claims due events, the oldest first. Several nodes get different ones. Claims no more than the
   * consumers can carry out before the events are taken back.
   */
  public List<DueOutboxEvent> claim(EventType type, int limit) {
    Instant now = clock.instant();
    int max = Math.min(limit, MAX_PUBLISHED - store.published(type, now, MAX_PUBLISHED));
    List<OutboxEvent> due = store.lockDue(OutboxEvent.State.PENDING, type, now, Math.max(0, max));
    due.forEach(event -> event.claim(now));
    return due.stream().map(OutboxEvent::due).toList();
  }

  /**
   * Marks claimed events as published or refused by the broker. An event that publishes the
   * reference to a dead letter is done as soon as the broker has it.
   *
   * @param taken the ids of the events that the broker has accepted
   */
  public void published(EventType type, Collection<Long> taken, Collection<Long> refused) {
    Instant now = clock.instant();
    List<OutboxEvent> published = store.lock(new TreeSet<>(taken));
    if (type == EventType.DEAD_LETTER) {
      published.stream().filter(OutboxEvent::isOpen).forEach(event -> event.done(now));
    } else {
      published.forEach(event -> event.published(now));
    }
    store.lock(new TreeSet<>(refused)).forEach(event -> event.unpublished(now));
  }

  /** Returns an event, unless it is finished or deleted. Takes no lock. */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public Optional<DueOutboxEvent> open(long eventId) {
    return store.read(eventId).filter(OutboxEvent::isOpen).map(OutboxEvent::due);
  }

  /** Marks an event as done after its effect. Has no effect if the event is finished. */
  public void done(long eventId) {
    store.lock(eventId).filter(OutboxEvent::isOpen).ifPresent(event -> event.done(clock.instant()));
  }

  /**
   * Marks an event as done, because another event of its subject does its work. The subject is
   * compared, because a restored database gives the ids that a node remembers to other events.
   */
  public void covered(EventType type, long subjectId, long eventId) {
    store
        .lock(eventId)
        .filter(
            event -> event.isOpen() && event.due().type() == type && event.subjectId() == subjectId)
        .ifPresent(event -> event.done(clock.instant()));
  }

  /** Ends an attempt that Restante could not complete. Has no effect if the event is finished. */
  public void aborted(long eventId, String error) {
    store
        .lock(eventId)
        .filter(OutboxEvent::isOpen)
        .ifPresent(event -> aborted(event, error, clock.instant()));
  }

  /** Ends an attempt, and does not count it. The event is published again after the delay. */
  public void postpone(long eventId, String reason, Duration delay) {
    store
        .lock(eventId)
        .filter(OutboxEvent::isOpen)
        .ifPresent(event -> event.postpone(reason, clock.instant().plus(delay)));
  }

  /**
   * Marks an event as done, and leaves its work to another one, which may be waiting already. The
   * caller repeats this after a duplicate key.
   */
  public void replace(long eventId, OutboxIntent next) {
    done(eventId);
    // A late copy of a message can name the event that has the key now.
    store.flush();
    outbox.insert(List.of(next));
  }

  /**
   * Ends an attempt, and does not count it. The pause grows with the age of the event. If another
   * event waits with the key, this one is done. The caller repeats this after a duplicate key.
   */
  public void backOff(long eventId, String key, String reason, Duration leastPause) {
    Instant now = clock.instant();
    waitOrMerge(
        eventId,
        key,
        now.plus(Collections.max(List.of(leastPause, OutboxEvent.MAX_RETRY_DELAY))),
        event -> {
          event.backOff(key, reason, now);
          event.notBefore(now.plus(leastPause));
        });
  }

  /**
   * Ends an attempt, and does not count it. The event is published again at the given time. If
   * another event waits with the key, this one is done. The caller repeats this after a duplicate
   * key.
   */
  public void holdWithKey(long eventId, String key, Instant until) {
    waitOrMerge(eventId, key, until, event -> event.holdWithKey(key, until));
  }

  /** Records a failed attempt, after which the next one waits at least for the given time. */
  public void failed(long eventId, String error, Duration leastPause) {
    Instant now = clock.instant();
    store
        .lock(eventId)
        .filter(OutboxEvent::isOpen)
        .ifPresent(
            event -> {
              event.failed(error, now);
              reportIfDead(event, error, now);
              event.notBefore(now.plus(leastPause));
            });
  }

  /**
   * Ends an attempt because this node lacks an encryption key. The attempt is not counted. The
   * event is published again, perhaps to another node.
   */
  public void returnUncounted(long eventId) {
    store
        .lock(eventId)
        .filter(OutboxEvent::isOpen)
        .ifPresent(event -> event.returnUncounted(clock.instant()));
  }

  /** Ends an attempt because the dispatch is paused. The event is published after the resume. */
  public void hold(long eventId) {
    store.lock(eventId).filter(OutboxEvent::isOpen).ifPresent(event -> event.hold(clock.instant()));
  }

  /**
   * Takes back published events that were not carried out in time. This counts as a failed attempt,
   * except for a webhook.
   *
   * @return how many
   */
  public int reconcile(int limit) {
    Instant now = clock.instant();
    int taken = 0;
    for (EventType type : EventType.values()) {
      List<OutboxEvent> late = store.lockDue(OutboxEvent.State.PUBLISHED, type, now, limit - taken);
      late.forEach(event -> aborted(event, OutboxEvent.NOT_HANDLED, now));
      taken += late.size();
    }
    return taken;
  }

  /** Counts the events that are not done, by type and state. Takes no locks. */
  @TransactionAttribute(TransactionAttributeType.SUPPORTS)
  public List<OutboxState.Count> unfinished() {
    return store.countUnfinished(clock.instant());
  }

  /** Deletes up to {@code limit} old finished events. Returns how many. */
  public int prune(int limit) {
    Instant now = clock.instant();
    int done = store.prune(OutboxEvent.State.DONE, now.minus(config.doneMaxAge()), limit);
    return done + store.prune(OutboxEvent.State.DEAD, now.minus(config.deadMaxAge()), limit - done);
  }

  /**
   * Locks an event, and then the one that waits with the key.
   *
   * @param latest the waiting event takes over the work, so it must be due by this time
   * @param wait lets the event wait with the key, if no other one does
   */
  private void waitOrMerge(long eventId, String key, Instant latest, Consumer<OutboxEvent> wait) {
    store
        .lock(eventId)
        .filter(event -> event.isOpen() && !event.waitsWithKey())
        .ifPresent(
            event -> {
              if (store.lockWaiting(Stream.of(key)).isEmpty()) {
                wait.accept(event);
              } else {
                store.bringForward(key, latest);
                event.done(clock.instant());
              }
            });
  }

  private void aborted(OutboxEvent event, String error, Instant now) {
    event.aborted(error, now);
    reportIfDead(event, error, now);
  }

  private void reportIfDead(OutboxEvent event, String error, Instant now) {
    if (event.isDead()) {
      LOG.warnf(
          "Outbox event %d is dead after its last attempt failed with %s. It can be retried by POST"
              + " /admin/outbox/%d/retry.",
          event.id(), error, event.id());
      outbox.insert(List.of(event.reference(nameOf(event)).intent(now)));
    }
  }

  private OutboxSubjectNames.Name nameOf(OutboxEvent event) {
    return subjects.stream()
        .filter(each -> each.subjectType().equals(event.subjectType()))
        .findFirst()
        .map(each -> each.nameOf(event.subjectId()))
        .orElse(OutboxSubjectNames.Name.NONE);
  }
}

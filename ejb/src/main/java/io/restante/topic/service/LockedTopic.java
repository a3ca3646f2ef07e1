package io.restante.topic.service;

import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.engine.prepared.SendReservations;
import io.restante.engine.resource.MessageVolume;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.TopicSettings;
import io.restante.topic.WhenFull;
import io.restante.topic.store.EventTotals;
import io.restante.topic.store.FilterHeaders;
import io.restante.topic.store.Topic;
import io.restante.topic.store.TopicCounters;
import io.restante.topic.store.TopicStore;
import io.restante.topic.store.TruncationPoint;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/**
 * Applies publishes and purges to a topic that the transaction has locked. Checks the quotas,
 * assigns the positions, and updates the counters.
 */
final class LockedTopic {
  private final Topic topic;
  private final TopicSettings settings;
  private final FilterHeaders filterHeaders;
  private final SendReservations reservations;

  /** The position after the last event that was stored before this transaction. */
  private final long storedEnd;

  private TopicCounters counters;

  /** The truncations that may make room for a new event, the shortest first. */
  private List<TruncationPoint> droppable = List.of();

  /** The first position as the database has it. */
  private long writtenFirst;

  LockedTopic(TopicStore.Locked locked) {
    this.topic = locked.topic();
    this.settings = topic.settings();
    this.filterHeaders = topic.filterHeaders();
    this.counters = locked.counters();
    this.reservations = locked.reservations();
    this.storedEnd = counters.nextPosition();
    this.writtenFirst = counters.firstPosition();
  }

  TopicSettings settings() {
    return settings;
  }

  FilterHeaders filterHeaders() {
    return filterHeaders;
  }

  TopicCounters counters() {
    return counters;
  }

  SendReservations reservations() {
    return reservations;
  }

  void addToSavepoint(UnitOfWorkSavepoint savepoint) {
    TopicCounters marked = counters;
    long markedFirst = writtenFirst;
    savepoint.onRollback(
        () -> {
          counters = marked;
          writtenFirst = markedFirst;
        });
  }

  /** Allows these truncations if a new event needs their room. */
  void allowToDrop(List<TruncationPoint> cuts) {
    droppable = cuts;
  }

  /** Removes stored events. Changes only the counters in memory, so a savepoint can undo it. */
  Purged purge(TopicPurge purge, TopicTruncation truncation) {
    if (settings.latestPerKey()) {
      throw new RestanteException(
          ErrorCode.UNSUPPORTED_CAPABILITY,
          "An atomic command cannot purge a topic with latestPerKey. Use the route of the purge.");
    }
    TopicCounters before = counters;
    counters =
        truncation.remove(
            before, settings, truncation.limit(before, settings, purge, storedEnd).through(), 0);
    return new Purged(
        before.storedEvents() - counters.storedEvents(),
        before.storedBytes() - counters.storedBytes(),
        counters.firstPosition(),
        null,
        null);
  }

  /** Keeps the latest of the events that were dropped since the last call. */
  void keepLatest(TopicTruncation truncation) {
    truncation.keepLatest(writtenFirst, counters, settings);
    writtenFirst = counters.firstPosition();
  }

  /**
   * Requires that the topic accepts events.
   *
   * @throws RestanteException DISPATCH_PAUSED, or REVISION_CONFLICT if it has another generation
   */
  void requireAccepting(OutgoingEvent.Expected expected) {
    topic.requireRunning();
    counters.requireGeneration(expected.generation());
  }

  /**
   * Requires that the topic takes an event of this size. Changes nothing.
   *
   * @throws ValidationFailedException if the event is too large
   * @throws RestanteException RESOURCE_EXHAUSTED if there is no room for it
   */
  void requireRoom(int bytes) {
    topic.requireSize(bytes);
    withRoom(1, bytes);
  }

  /** Drops events if the reserved ones and some more need their room. Returns true if it has. */
  boolean makeRoom(int events, int bytes) {
    long first = counters.firstPosition();
    counters = withRoom(events, bytes);
    return counters.firstPosition() != first;
  }

  /** Assigns the next position to an event that has its room. */
  EventTotals add(int bytes, Instant now) {
    long position = counters.nextPosition();
    counters = counters.publish(bytes, now);
    return new EventTotals(
        position, counters.totalEvents(), counters.totalBytes(), counters.lastPublishedAt());
  }

  private TopicCounters withRoom(int events, int bytes) {
    MessageVolume reserved = reservations.all();
    Predicate<TopicCounters> hasRoom =
        after -> after.hasRoom(reserved.messages() + events, reserved.bytes() + bytes, settings);
    if (hasRoom.test(counters)) {
      return counters;
    }
    return droppable.stream()
        .map(counters::truncate)
        .filter(hasRoom)
        .findFirst()
        .orElseThrow(
            () ->
                new RestanteException(
                    ErrorCode.RESOURCE_EXHAUSTED,
                    "The topic is full. " + advice(),
                    Duration.ofSeconds(1)));
  }

  private String advice() {
    return settings.whenFull() == WhenFull.REFUSE
        ? "It also keeps finished events: set its whenFull to DROP_FINISHED, purge it, or raise maxEvents and maxBytes."
        : "Let the group in its neededBy catch up, or raise maxEvents and maxBytes. Repeat the request later.";
  }
}

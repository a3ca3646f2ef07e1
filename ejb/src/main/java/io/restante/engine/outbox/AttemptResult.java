package io.restante.engine.outbox;

import io.restante.error.ErrorCode;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The end of an attempt to carry out an event. {@link OutboxService#finish} stores many results
 * together. A result has no effect if its event is finished or deleted, or waits with a key.
 */
public final class AttemptResult {
  private final long eventId;
  private final String key;
  private final BiConsumer<OutboxEvent, ResultBatch> change;

  private AttemptResult(long eventId, String key, BiConsumer<OutboxEvent, ResultBatch> change) {
    this.eventId = eventId;
    this.key = key;
    this.change = change;
  }

  private static AttemptResult of(long eventId, BiConsumer<OutboxEvent, Instant> change) {
    return new AttemptResult(eventId, null, (event, batch) -> change.accept(event, batch.now()));
  }

  /** The event has had its effect outside the database, or needs none. */
  public static AttemptResult done(long eventId) {
    return of(eventId, OutboxEvent::done);
  }

  /**
   * Another event of the subject does the work. The subject is compared, because a restored
   * database gives the ids that a node remembers to other events.
   */
  public static AttemptResult covered(OutboxEventType type, long subjectId, long eventId) {
    return of(
        eventId,
        (event, now) -> {
          if (event.due().type() == type && event.subjectId() == subjectId) {
            event.done(now);
          }
        });
  }

  /** The event is done, and leaves its work to another one, which may be waiting already. */
  public static AttemptResult replaced(long eventId, OutboxIntent next) {
    return new AttemptResult(eventId, null, (event, batch) -> batch.replace(event, next));
  }

  /** Restante could not complete the attempt: see {@link OutboxEvent#aborted}. */
  public static AttemptResult aborted(long eventId, String error) {
    return of(eventId, (event, now) -> event.aborted(error, now));
  }

  /** The attempt has failed. The next one waits at least for the given time. */
  public static AttemptResult failed(long eventId, String error, Duration leastPause) {
    return of(
        eventId,
        (event, now) -> {
          event.failed(error, now);
          event.notBefore(now.plus(leastPause));
        });
  }

  /**
   * The broker has refused the event, or this node lacks an encryption key. The attempt does not
   * count. The pause grows with the age of the event.
   */
  public static AttemptResult returned(long eventId) {
    return of(eventId, OutboxEvent::returnUncounted);
  }

  /**
   * The mailbox is full: see {@link OutboxEvent#awaitRoom}. The pause grows with the age of the
   * event.
   */
  public static AttemptResult noRoom(long eventId, Duration timeToLive, Duration leastPause) {
    return noRoom(eventId, ErrorCode.MAILBOX_FULL, timeToLive, leastPause);
  }

  /** Does the same for a target that has refused the event with another code. */
  public static AttemptResult noRoom(
      long eventId, ErrorCode refusal, Duration timeToLive, Duration leastPause) {
    return of(
        eventId,
        (event, now) -> {
          event.awaitRoom(refusal, timeToLive, now);
          event.notBefore(now.plus(leastPause));
        });
  }

  /** The attempt does not count. The event is due again after the delay. */
  public static AttemptResult held(long eventId, Duration delay) {
    return of(eventId, (event, now) -> event.hold(now.plus(delay)));
  }

  /** Does the same as {@link #held}, and records why. */
  public static AttemptResult postponed(long eventId, String reason, Duration delay) {
    return of(eventId, (event, now) -> event.postpone(reason, now.plus(delay)));
  }

  /**
   * The attempt does not count. The event is due again at the given time. If another event waits
   * with the key, this one is done.
   */
  public static AttemptResult heldWithKey(long eventId, String key, Instant until) {
    return new AttemptResult(
        eventId,
        key,
        (event, batch) ->
            batch.waitOrMerge(event, key, until, () -> event.holdWithKey(key, until)));
  }

  /**
   * The attempt does not count. The pause grows with the age of the event. If another event waits
   * with the key, this one is done.
   */
  public static AttemptResult backedOff(
      long eventId, String key, String reason, Duration leastPause) {
    Duration longest = Collections.max(List.of(leastPause, OutboxEvent.MAX_RETRY_DELAY));
    return new AttemptResult(
        eventId,
        key,
        (event, batch) ->
            batch.waitOrMerge(
                event,
                key,
                batch.now().plus(longest),
                () -> {
                  event.backOff(key, reason, batch.now());
                  event.notBefore(batch.now().plus(leastPause));
                }));
  }

  long eventId() {
    return eventId;
  }

  /** Returns the key with which the event wants to wait, or null. */
  String key() {
    return key;
  }

  void applyTo(OutboxEvent event, ResultBatch batch) {
    change.accept(event, batch);
  }
}

package io.restante.topic;

import java.time.Instant;

/**
 * The state of an event in a consumer group.
 *
 * @param position the position of the event
 * @param state the state
 * @param holder the id of the principal that has leased the event, or null
 * @param until the end of the lease or the delay, or null
 * @param behind the position of the event that a waiting event waits for, or null
 */
public record EventStatus(
    long position, EventState state, String holder, Instant until, Long behind) {

  /** The states of an event in a group. */
  public enum EventState {
    /** The group has not examined the event. */
    NEW,
    /** The filter excludes the event. */
    FILTERED,
    /** Another event with the same key must be finished first. */
    WAITING,
    /** The next receive can lease the event. */
    READY,
    /** A consumer has the event. */
    LEASED,
    /** The event waits for its next attempt. */
    SCHEDULED,
    /** The event has failed for good. */
    DEAD_LETTERED,
    /** The event is acknowledged or discarded, or the group began after it. */
    ACKED
  }

  /** Returns a state without further details. */
  public static EventStatus of(long position, EventState state) {
    return new EventStatus(position, state, null, null, null);
  }
}

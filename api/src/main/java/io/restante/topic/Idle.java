package io.restante.topic;

import java.time.Instant;

/**
 * The reason why a group delivers nothing.
 *
 * @param why the reason
 * @param position the position of the event that causes it, or null
 * @param key the key of this event, or null
 * @param holder the id of the principal that has leased this event, or null
 * @param until the end of the lease or the delay of this event, or null
 */
public record Idle(Why why, Long position, String key, String holder, Instant until) {

  /** The reasons. If several apply, the first one counts. */
  public enum Why {
    /** The topic or the group needs a repair. */
    INCONSISTENT,
    /** Events were removed that the group needs. */
    HISTORY_LOST,
    /** An administrator has paused the topic. */
    TOPIC_PAUSED,
    /** An administrator has paused the group. */
    PAUSED,
    /** A dead letter has paused the group. */
    ATTEMPTS_EXHAUSTED,
    /** Events are available, but there was no receive for a minute. */
    NO_CONSUMER,
    /** The group has delivered {@code maxWindow} events from its oldest unfinished one on. */
    WINDOW_FULL,
    /** An event waits for its next attempt. */
    SCHEDULED,
    /** All remaining events wait for earlier events with their keys. */
    KEYS_BUSY,
    /** There is no further event. */
    CAUGHT_UP
  }

  /** Returns a reason that no single event causes. */
  public static Idle of(Why why) {
    return new Idle(why, null, null, null, null);
  }
}

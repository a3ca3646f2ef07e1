package io.restante.topic;

import java.time.Instant;

/**
 * The settings and the progress of a consumer group.
 *
 * @param address the address
 * @param settings the settings
 * @param paused whether the group delivers nothing until an administrator resumes it
 * @param inconsistent whether the counters do not match the rows. The group accepts no changes
 *     until an administrator has repaired it
 * @param generation rises with each seek and each change of the filter
 * @param checkpoint all events up to this position are finished, or excluded by the filter
 * @param issued all events up to this position were examined
 * @param unfinished the number of events that were delivered and are not finished
 * @param deadLetters the number of dead letters
 * @param lag the events above the checkpoint
 * @param idle why the group delivers nothing, or null if its consumers can receive events
 * @param createdAt the time at which the group was created
 * @param neededBytes the size of the next event, which {@code maxBytes} of a receive must allow.
 *     Null if no event is available
 */
public record GroupState(
    GroupAddress address,
    GroupSettings settings,
    boolean paused,
    boolean inconsistent,
    long generation,
    long checkpoint,
    long issued,
    long unfinished,
    long deadLetters,
    Lag lag,
    Idle idle,
    Instant createdAt,
    Integer neededBytes) {

  /**
   * The events above the checkpoint of a group.
   *
   * @param events the number of events that are not finished. With a filter it is an upper bound,
   *     because events that were not examined count too
   * @param bytes the total size of all events above the checkpoint
   * @param seconds the age of the first of them, or 0 if there is none
   */
  public record Lag(long events, long bytes, long seconds) {}
}

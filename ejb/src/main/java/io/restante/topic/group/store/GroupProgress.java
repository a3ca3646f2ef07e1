package io.restante.topic.group.store;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.ResultRow;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/**
 * The position of a consumer group in its topic, and its counters: a row of table {@code
 * topic_progress}. It changes only under the lock of its row, in the transaction that changes the
 * group's {@link UnfinishedEvent}s.
 *
 * @param unfinished the number of events in {@code topic_delivery}
 * @param firstDue no unfinished event is due earlier
 * @param arrivals rises when an event can be leased again
 * @param receivedAt the time of the last receive, or of the creation of the group
 * @param finishedEvents only rises, as does {@code parkedEvents}. The charts are computed from both
 */
public record GroupProgress(
    long groupId,
    long topicId,
    long generation,
    Pause pause,
    DeliveryWindow window,
    long unfinished,
    long nextFence,
    Instant firstDue,
    long deadLetters,
    long arrivals,
    Instant receivedAt,
    Instant inconsistentSince,
    long finishedEvents,
    long parkedEvents) {
  public static final List<String> COLUMNS =
      List.of(
          "group_id",
          "topic_id",
          "generation",
          "pause",
          "checkpoint",
          "issued",
          "delivered",
          "oldest_number",
          "replay_from",
          "occupied",
          "unfinished",
          "next_fence",
          "first_due",
          "dead_letters",
          "arrivals",
          "received_at",
          "inconsistent_since",
          "finished_events",
          "parked_events");

  private static final Duration REPAIR_RETRY_AFTER = Duration.ofMinutes(1);

  /** Why a group delivers nothing. */
  public enum Pause {
    ADMINISTRATOR,
    DEAD_LETTER
  }

  public static GroupProgress read(ResultRow row) throws SQLException {
    long groupId = row.number();
    long topicId = row.number();
    long generation = row.number();
    String pause = row.text();
    return new GroupProgress(
        groupId,
        topicId,
        generation,
        pause == null ? null : Pause.valueOf(pause),
        new DeliveryWindow(
            row.number(), row.number(), row.number(), row.number(), row.number(), row.number()),
        row.number(),
        row.number(),
        row.instant(),
        row.number(),
        row.number(),
        row.instant(),
        row.instant(),
        row.number(),
        row.number());
  }

  /**
   * Requires consistent counters.
   *
   * @throws RestanteException RECOVERY_REQUIRED if they are inconsistent
   */
  public void requireConsistent() {
    if (inconsistentSince != null) {
      throw new RestanteException(
          ErrorCode.RECOVERY_REQUIRED,
          "The counters of the group are inconsistent. An administrator must repair the group.",
          REPAIR_RETRY_AFTER);
    }
  }

  /**
   * Returns the same progress with another pause, or null for none. Waiting consumers then receive
   * again.
   */
  public GroupProgress withPause(Pause newPause) {
    return new GroupProgress(
        groupId,
        topicId,
        generation,
        newPause,
        window,
        unfinished,
        nextFence,
        firstDue,
        deadLetters,
        arrivals + 1,
        receivedAt,
        inconsistentSince,
        finishedEvents,
        parkedEvents);
  }

  /**
   * Returns the progress of a group that begins again after a position.
   *
   * @param paused whether the group is paused afterwards
   * @param leftDeadLetters the number of its dead letters
   */
  public GroupProgress restart(
      long newCheckpoint, boolean paused, long leftDeadLetters, Instant now) {
    return new GroupProgress(
        groupId,
        topicId,
        generation + 1,
        paused ? Pause.ADMINISTRATOR : null,
        new DeliveryWindow(newCheckpoint, newCheckpoint, window.delivered(), 0, 0, 0),
        0,
        nextFence,
        now,
        leftDeadLetters,
        arrivals + 1,
        receivedAt,
        inconsistentSince,
        finishedEvents,
        parkedEvents);
  }

  public long checkpoint() {
    return window.checkpoint();
  }

  List<?> counterValues() {
    return Arrays.asList(
        groupId,
        generation,
        pause == null ? null : pause.name(),
        window.checkpoint(),
        window.issued(),
        unfinished,
        window.delivered(),
        window.oldestNumber(),
        nextFence,
        firstDue,
        deadLetters,
        arrivals,
        window.replayFrom(),
        receivedAt,
        window.occupied(),
        finishedEvents,
        parkedEvents);
  }
}

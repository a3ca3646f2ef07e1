package io.restante.topic.store;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.platform.database.ResultRow;
import io.restante.topic.TopicSettings;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/**
 * The row of a topic in table {@code topic_counter}. A change returns a new value. It is stored
 * under the lock of the row, in the transaction that stores the events, so it matches the events at
 * every commit.
 *
 * @param firstPosition the events before it are removed
 * @param nextPosition the position of the next event
 * @param totalEvents the number of all events that were ever published
 * @param removedEvents how many of them are removed
 * @param latest the removed events that are kept as the latest of their keys
 */
public record TopicCounters(
    long topicId,
    long generation,
    long firstPosition,
    long nextPosition,
    long totalEvents,
    long totalBytes,
    long removedEvents,
    long removedBytes,
    LatestEventTotals latest,
    Instant lastPublishedAt,
    Instant inconsistentSince) {
  public static final List<String> COLUMNS =
      List.of(
          "topic_id",
          "generation",
          "first_position",
          "next_position",
          "total_events",
          "total_bytes",
          "removed_events",
          "removed_bytes",
          "latest_events",
          "latest_bytes",
          "last_published_at",
          "inconsistent_since");

  private static final Duration REPAIR_RETRY_AFTER = Duration.ofMinutes(1);

  /** Reads counters from the next columns of a row: {@link #COLUMNS}. */
  public static TopicCounters read(ResultRow row) throws SQLException {
    return new TopicCounters(
        row.number(),
        row.number(),
        row.number(),
        row.number(),
        row.number(),
        row.number(),
        row.number(),
        row.number(),
        new LatestEventTotals(row.number(), row.number()),
        row.instant(),
        row.instant());
  }

  /** Writes the columns that publishes and truncations change. */
  List<?> counterValues() {
    return Arrays.asList(
        topicId,
        firstPosition,
        nextPosition,
        totalEvents,
        totalBytes,
        removedEvents,
        removedBytes,
        lastPublishedAt,
        generation,
        latest.events(),
        latest.bytes());
  }

  public long storedEvents() {
    return totalEvents - removedEvents;
  }

  public long storedBytes() {
    return totalBytes - removedBytes;
  }

  public boolean isInconsistent() {
    return inconsistentSince != null;
  }

  /**
   * Requires consistent counters.
   *
   * @throws RestanteException RECOVERY_REQUIRED if they are inconsistent
   */
  public void requireConsistent() {
    if (isInconsistent()) {
      throw new RestanteException(
          ErrorCode.RECOVERY_REQUIRED,
          "The counters of the topic are inconsistent. An administrator must repair the topic.",
          REPAIR_RETRY_AFTER);
    }
  }

  /**
   * Requires a generation.
   *
   * @param expected the generation, or null for any
   * @throws RestanteException REVISION_CONFLICT if the topic has another one
   */
  public void requireGeneration(Long expected) {
    if (expected != null && expected != generation) {
      throw new RestanteException(
          ErrorCode.REVISION_CONFLICT,
          "The topic has generation %d, not %d.".formatted(generation, expected));
    }
  }

  /**
   * Requires that a reader can begin after a position.
   *
   * @throws ValidationFailedException if the topic has no such position yet
   * @throws RestanteException HISTORY_UNAVAILABLE if the next event was removed
   */
  public void requireAfter(long position) {
    if (position < 0 || position >= nextPosition) {
      throw new ValidationFailedException(
          "after", "must be 0 to " + (nextPosition - 1) + ", the last position");
    }
    requireRetained(position + 1);
  }

  /**
   * Requires that a position is in the retained part of the topic.
   *
   * @throws ValidationFailedException if the topic has no such position yet
   * @throws RestanteException HISTORY_UNAVAILABLE if the event was removed
   */
  public void requireEvent(String field, long position) {
    if (position < 1 || position >= nextPosition) {
      throw new ValidationFailedException(field, "must be at most " + (nextPosition - 1));
    }
    requireRetained(position);
  }

  /**
   * Requires that the event at a position is not removed.
   *
   * @throws RestanteException HISTORY_UNAVAILABLE if it is
   */
  public void requireRetained(long position) {
    if (position < firstPosition) {
      throw new RestanteException(
          ErrorCode.HISTORY_UNAVAILABLE,
          "The event at position %d was removed. The first retained position is %d."
              .formatted(position, firstPosition));
    }
  }

  /** Returns true if the topic has room for more events with this sum of bytes. */
  public boolean hasRoom(long events, long bytes, TopicSettings settings) {
    return events <= settings.maxEvents() - storedEvents()
        && bytes <= settings.maxBytes() - storedBytes();
  }

  /** Adds an event. It is not published earlier than the event before it. */
  public TopicCounters publish(int bytes, Instant now) {
    return new TopicCounters(
        topicId,
        generation,
        firstPosition,
        nextPosition + 1,
        totalEvents + 1,
        totalBytes + bytes,
        removedEvents,
        removedBytes,
        latest,
        now.isAfter(lastPublishedAt) ? now : lastPublishedAt,
        inconsistentSince);
  }

  /** Begins the next generation, because events were removed that a group needs. */
  public TopicCounters nextGeneration() {
    return new TopicCounters(
        topicId,
        generation + 1,
        firstPosition,
        nextPosition,
        totalEvents,
        totalBytes,
        removedEvents,
        removedBytes,
        latest,
        lastPublishedAt,
        inconsistentSince);
  }

  public TopicCounters withLatest(LatestEventTotals changed) {
    return new TopicCounters(
        topicId,
        generation,
        firstPosition,
        nextPosition,
        totalEvents,
        totalBytes,
        removedEvents,
        removedBytes,
        changed,
        lastPublishedAt,
        inconsistentSince);
  }

  /** Removes all events up to and including the last one of a truncation. */
  public TopicCounters truncate(TruncationPoint point) {
    EventTotals last = point.last();
    return new TopicCounters(
        topicId,
        generation,
        last.position() + 1,
        nextPosition,
        totalEvents,
        totalBytes,
        last.events(),
        last.bytes(),
        point.latest(),
        lastPublishedAt,
        inconsistentSince);
  }
}

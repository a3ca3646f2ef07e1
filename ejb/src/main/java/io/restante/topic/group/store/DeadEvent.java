package io.restante.topic.group.store;

import io.restante.engine.failure.FailureKey;
import io.restante.engine.outbox.DeadLetterReference;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.ResultRow;
import io.restante.platform.list.ListChunks;
import io.restante.topic.GroupAddress;
import io.restante.topic.store.StoredEvent;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A row of table {@code topic_dead_letter}: an event that failed for good in a group.
 *
 * @param firstAt when the event was leased for the first time
 * @param lastAt when it became a dead letter
 * @param redriven whether it can be leased again
 * @param redrives how often it was redriven
 */
public record DeadEvent(
    long topicId,
    long position,
    long groupId,
    String reason,
    int attempts,
    Instant firstAt,
    Instant lastAt,
    boolean redriven,
    int redrives) {
  /** The kind of its references. The name of the broker's queue ends with it. */
  public static final String KIND = "group";

  static final List<String> COLUMNS =
      List.of(
          "topic_id",
          "position",
          "group_id",
          "reason",
          "attempts",
          "first_at",
          "last_at",
          "redriven",
          "redrives");

  static DeadEvent read(ResultRow row) throws SQLException {
    return new DeadEvent(
        row.number(),
        row.number(),
        row.number(),
        row.text(),
        row.integer(),
        row.instant(),
        row.instant(),
        row.flag(),
        row.integer());
  }

  /** Returns a new dead letter for an event that failed for good. */
  public static DeadEvent create(long topicId, UnfinishedEvent event, String reason, Instant now) {
    return new DeadEvent(
        topicId,
        event.position(),
        event.key().groupId(),
        reason,
        event.attempts(),
        event.firstAt(),
        now,
        false,
        event.redrives());
  }

  /**
   * Returns the first dead letters whose events have at most {@code maxBytes} together, or one.
   *
   * @param events the events that exist, by their positions
   */
  public static List<DeadEvent> firstWithin(
      List<DeadEvent> letters, Map<Long, StoredEvent> events, long maxBytes) {
    return ListChunks.firstWithin(
        letters,
        dead -> events.containsKey(dead.position()) ? events.get(dead.position()).bytes() : 0,
        maxBytes);
  }

  /** Returns the refusal for a dead letter whose event does not exist. */
  public static RestanteException lost() {
    return new RestanteException(
        ErrorCode.STORAGE_DAMAGED, "The event of a dead letter is lost. You can only discard it.");
  }

  /** Returns this dead letter, which can be leased again. */
  public DeadEvent redrive() {
    return new DeadEvent(
        topicId, position, groupId, reason, attempts, firstAt, lastAt, true, redrives + 1);
  }

  public FailureKey failure() {
    return new FailureKey(groupId, position, lastAt.toEpochMilli());
  }

  /** Returns the generation of its reference: 1 until the first redrive, as in queues. */
  public int generation() {
    return redrives + 1;
  }

  /** Returns the reference that administrators of the broker see. */
  public DeadLetterReference reference(GroupAddress group, String eventId) {
    return new DeadLetterReference(
        KIND,
        group.domain(),
        group.resource(),
        eventId,
        groupId,
        generation(),
        reason,
        attempts,
        firstAt);
  }

  void bindTo(PreparedStatement row) throws SQLException {
    row.setLong(1, topicId);
    row.setLong(2, position);
    row.setLong(3, groupId);
    row.setString(4, reason);
    row.setInt(5, attempts);
    row.setObject(6, BulkInsert.utc(firstAt));
    row.setObject(7, BulkInsert.utc(lastAt));
    row.setBoolean(8, redriven);
    row.setInt(9, redrives);
  }
}

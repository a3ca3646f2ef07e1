package io.restante.topic.group.store;

import io.restante.engine.prepared.LeasePin;
import io.restante.platform.database.BulkInsert;
import io.restante.platform.database.JsonList;
import io.restante.platform.database.ResultRow;
import jakarta.json.stream.JsonGenerator;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * An event that a group has leased and not finished. An {@link UnfinishedEventRange} stores it.
 *
 * @param eventKey the key of the event, or null if it has none or the group has no strict order
 * @param state the stored state. An event whose lease or delay is over can be leased again,
 *     although its state did not change yet
 * @param fence the number of the last lease
 * @param dueAt when the event can be leased again, or null if it waits for its key or is a dead
 *     letter
 * @param number the number of the delivery, for the window. 0 if the group had finished the event
 *     before a replay or a redrive. Such an event does not hold the checkpoint
 * @param redrives how often the event was redriven
 * @param firstAt when the event was leased for the first time
 */
public record UnfinishedEvent(
    Key key,
    String eventKey,
    State state,
    long fence,
    int attempts,
    String holder,
    Instant dueAt,
    long number,
    int redrives,
    Instant firstAt) {
  static final List<String> COLUMNS =
      List.of(
          "group_id",
          "position",
          "event_key",
          "state",
          "fence",
          "attempts",
          "holder",
          "due_at",
          "number",
          "redrives",
          "first_at");

  /** No consumer. */
  static final String NO_HOLDER = "00000000-0000-0000-0000-000000000000";

  /** The states. The table stores their {@link #code}. */
  public enum State {
    SCHEDULED(0),
    READY(1),
    LEASED(2),
    /** Another event with the same key must be finished first. */
    WAITING(3),
    /** A dead letter that keeps the group paused. */
    PAUSING(4),
    /** A dead letter that keeps its key busy. */
    BLOCKING(5);

    private static final List<State> BY_CODE = List.of(values());

    final int code;

    State(int code) {
      this.code = code;
    }
  }

  /** A group and a position of its topic. */
  public record Key(long groupId, long position) {
    void writeTo(JsonGenerator json) {
      json.writeStartArray().write(groupId).write(position).writeEnd();
    }
  }

  static UnfinishedEvent read(ResultRow row) throws SQLException {
    return new UnfinishedEvent(
        new Key(row.number(), row.number()),
        row.text(),
        State.BY_CODE.get(row.integer()),
        row.number(),
        row.integer(),
        row.text(),
        row.instant(),
        row.number(),
        row.integer(),
        row.instant());
  }

  /** Returns a new event, which was not leased yet. */
  public static UnfinishedEvent create(Key key, String eventKey, long number, Instant now) {
    return new UnfinishedEvent(key, eventKey, State.READY, 0, 0, NO_HOLDER, now, number, 0, now);
  }

  /** Returns this event with all its attempts, after the redrive of its dead letter. */
  public UnfinishedEvent redrive(DeadEvent redriven, Instant now) {
    return new UnfinishedEvent(
        key,
        eventKey,
        State.READY,
        0,
        0,
        NO_HOLDER,
        now,
        number,
        redriven.redrives(),
        redriven.firstAt());
  }

  /** Returns true if the event is in the list of dead letters. */
  public boolean hasDeadLetter() {
    return redrives > 0 || state == State.PAUSING || state == State.BLOCKING;
  }

  public long position() {
    return key.position();
  }

  /** Returns true if the event can be leased. */
  public boolean isAvailable(Instant now) {
    return dueAt != null && !dueAt.isAfter(now);
  }

  public UnfinishedEvent lease(String consumer, long newFence, Instant until) {
    return new UnfinishedEvent(
        key,
        eventKey,
        State.LEASED,
        newFence,
        attempts + 1,
        consumer,
        until,
        number,
        redrives,
        firstAt);
  }

  /** Turns a valid lease into a {@link LeasePin}. */
  public UnfinishedEvent pin(long newFence) {
    return new UnfinishedEvent(
        key,
        eventKey,
        State.LEASED,
        newFence,
        attempts,
        holder,
        LeasePin.END,
        number,
        redrives,
        firstAt);
  }

  public boolean isPinned() {
    return LeasePin.END.equals(dueAt);
  }

  public UnfinishedEvent renew(Instant until) {
    return with(State.LEASED, attempts, until);
  }

  /** Returns the event to the group. The attempt does not count. */
  public UnfinishedEvent release(Instant now) {
    return with(State.READY, attempts - 1, now);
  }

  public UnfinishedEvent schedule(Instant now, Duration delay) {
    return with(State.SCHEDULED, attempts, now.plus(delay));
  }

  /** Keeps the event in the group, in a state in which it cannot be leased. */
  public UnfinishedEvent hold(State reason) {
    return with(reason, attempts, null);
  }

  /** Makes an event available that has waited for its key. */
  public UnfinishedEvent ready(Instant now) {
    return with(State.READY, attempts, now);
  }

  /** Returns the event that is some places after this one in a range. */
  UnfinishedEvent shifted(long places) {
    return new UnfinishedEvent(
        new Key(key.groupId(), position() + places),
        eventKey,
        state,
        fence + places,
        attempts,
        holder,
        dueAt,
        number + places,
        redrives,
        firstAt);
  }

  private UnfinishedEvent with(State newState, int newAttempts, Instant due) {
    return new UnfinishedEvent(
        key, eventKey, newState, fence, newAttempts, holder, due, number, redrives, firstAt);
  }

  void bindTo(PreparedStatement row) throws SQLException {
    row.setLong(1, key.groupId());
    row.setLong(2, key.position());
    row.setString(3, eventKey);
    row.setInt(4, state.code);
    row.setLong(5, fence);
    row.setInt(6, attempts);
    row.setString(7, holder);
    row.setObject(8, BulkInsert.utc(dueAt));
    row.setLong(9, number);
    row.setInt(10, redrives);
    row.setObject(11, BulkInsert.utc(firstAt));
  }

  void writeTo(JsonGenerator json) {
    json.writeStartArray()
        .write(key.groupId())
        .write(key.position())
        .write(state.code)
        .write(fence)
        .write(attempts)
        .write(holder);
    JsonList.write(json, dueAt).write(redrives).writeEnd();
  }
}

package io.restante.queue.message;

import io.restante.platform.database.ResultRow;
import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/**
 * The offsets at which receives, timers and retention begin to scan the messages of a queue. A scan
 * would find nothing before its offset, so it skips the rows that earlier scans have passed.
 */
@Embeddable
public class QueueScanOffsets {
  /** From this sequence on, ready messages are leased in the order in which they arrived. */
  @Column(name = "next_unread", updatable = false)
  private long nextUnread = 1;

  /** No other ready message has an earlier place. Null if there is none. */
  @Column(name = "first_ready", updatable = false)
  private Long firstReady;

  /** No transition is due earlier. Null if none will be due. */
  @Column(name = "first_timer", updatable = false)
  private Instant firstTimer;

  /** Retention has passed all messages before this sequence. */
  @Column(name = "first_retained", updatable = false)
  private long firstRetained = 1;

  /** The other messages were sent at this time or later. Null if there are none. */
  @Column(name = "retained_since", updatable = false)
  private Instant retainedSince;

  protected QueueScanOffsets() {}

  /** Reads the next columns of a row, in the order of {@link QueueCounterRow#COLUMNS}. */
  QueueScanOffsets(ResultRow row) throws SQLException {
    nextUnread = row.number();
    firstReady = row.numberOrNull();
    firstTimer = row.instant();
    firstRetained = row.number();
    retainedSince = row.instant();
  }

  void copy(QueueScanOffsets other) {
    nextUnread = other.nextUnread;
    firstReady = other.firstReady;
    firstTimer = other.firstTimer;
    firstRetained = other.firstRetained;
    retainedSince = other.retainedSince;
  }

  /** Writes the values of the columns, in their order. */
  List<?> values() {
    return Arrays.asList(nextUnread, firstReady, firstTimer, firstRetained, retainedSince);
  }

  public long nextUnread() {
    return nextUnread;
  }

  /** Lets the next receive begin at the message, or before it. */
  public void includeUnread(long sequence) {
    nextUnread = Math.min(nextUnread, sequence);
  }

  /** Skips a new message, if nothing is before it. */
  void skipUnread(long sequence) {
    if (nextUnread == sequence) {
      nextUnread++;
    }
  }

  /** Lets the next receive begin at the sequence, and at no place of a message before it. */
  void readUpTo(long sequence) {
    nextUnread = sequence;
    firstReady = null;
  }

  /** Returns the place of the first ready message that has a place of its own, or null. */
  public Long firstReady() {
    return firstReady;
  }

  /** Lets the next receive begin at the place, or before it. */
  public void includeReady(long place) {
    firstReady = firstReady == null ? place : Math.min(firstReady, place);
  }

  /** Returns a time before which no transition is due, or null if none will be due. */
  public Instant firstTimer() {
    return firstTimer;
  }

  /** Returns true if a transition may be due. */
  public boolean isDue(Instant now) {
    return firstTimer != null && !firstTimer.isAfter(now);
  }

  /** Stores when the first transition is due, or null if none will be due. */
  public void beginTimersAt(Instant first) {
    firstTimer = first;
  }

  public void includeTimer(Instant due) {
    if (firstTimer == null || due.isBefore(firstTimer)) {
      firstTimer = due;
    }
  }

  public long firstRetained() {
    return firstRetained;
  }

  /** Returns true if retention has not passed a message that was sent up to the time. */
  public boolean isRetainedSince(Instant time) {
    return retainedSince != null && !retainedSince.isAfter(time);
  }

  /**
   * Stores how far retention has come.
   *
   * @param since when the next message was sent, or null if there is none
   */
  public void retainFrom(long sequence, Instant since) {
    firstRetained = sequence;
    retainedSince = since;
  }

  /** Includes a new message in retention. */
  void retain(long sequence, Instant sentAt) {
    if (retainedSince == null) {
      retainFrom(sequence, sentAt);
    }
  }
}

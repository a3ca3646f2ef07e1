package io.restante.queue.message;

import io.restante.engine.command.UnitOfWorkSavepoint;
import io.restante.engine.prepared.SendReservations;
import io.restante.engine.resource.MessageVolume;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.ResultRow;
import io.restante.queue.MessageState;
import io.restante.queue.QueueBacklog;
import io.restante.queue.QueueCounters;
import io.restante.queue.QueuePolicy;
import jakarta.persistence.Column;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.Transient;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The counters and the next sequences of a queue. They change only under the lock of their row, in
 * the transaction that changes the messages. So they match the messages at every commit. {@code
 * QueueStore} writes them, with one statement for all queues of a transaction.
 */
@Entity
@Table(name = "queue_counter")
public class QueueCounterRow {
  public static final List<String> COLUMNS =
      List.of(
          "queue_id",
          "stamp",
          "stored_messages",
          "stored_bytes",
          "in_flight_messages",
          "in_flight_bytes",
          "dead_letter_messages",
          "dead_letter_bytes",
          "next_sequence",
          "next_fence",
          "arrivals",
          "next_unread",
          "first_ready",
          "first_timer",
          "first_retained",
          "retained_since",
          "inconsistent_since",
          "ready_messages",
          "scheduled_messages",
          "counted_stamp",
          "sent_messages",
          "parked_messages",
          "turns",
          "rate_until",
          "has_gate",
          "prepared",
          "expired_messages");

  @Id
  @Column(name = "queue_id")
  private long queueId;

  /** A random number. It is a new one after each commit that has changed the queue. */
  @Column(updatable = false)
  private long stamp;

  @Column(name = "stored_messages", updatable = false)
  private long storedMessages;

  @Column(name = "stored_bytes", updatable = false)
  private long storedBytes;

  @Column(name = "in_flight_messages", updatable = false)
  private long inFlightMessages;

  @Column(name = "in_flight_bytes", updatable = false)
  private long inFlightBytes;

  @Column(name = "dead_letter_messages", updatable = false)
  private long deadLetterMessages;

  @Column(name = "dead_letter_bytes", updatable = false)
  private long deadLetterBytes;

  @Column(name = "next_sequence", updatable = false)
  private long nextSequence = 1;

  @Column(name = "next_fence", updatable = false)
  private long nextFence = 1;

  /** Rises when more messages can be leased. */
  @Column(updatable = false)
  private long arrivals;

  /** This counter and the next two only rise. Samples read them, and no decision does. */
  @Column(name = "sent_messages", updatable = false)
  private long sentMessages;

  @Column(name = "parked_messages", updatable = false)
  private long parkedMessages;

  @Column(name = "expired_messages", updatable = false)
  private long expiredMessages;

  /** See {@link SubqueueTurns}. It changes only after the last savepoint of a transaction. */
  @Column(updatable = false)
  private String turns;

  /** See {@link LeaseRateLimiter}. Only receives change it. */
  @Column(name = "rate_until", updatable = false)
  private Long rateUntil;

  /** Whether applications may mark messages and send to the intake. Its store updates it. */
  @Column(name = "has_gate", updatable = false)
  private boolean hasGate;

  /** See {@link SendReservations}. The transactions of prepared commits write it. */
  @Column(insertable = false, updatable = false)
  private String prepared;

  @Transient private SendReservations reservations;

  @Embedded private BacklogCounts backlog = new BacklogCounts();

  @Embedded private QueueScanOffsets starts = new QueueScanOffsets();

  /** Since when the counters are known to be inconsistent. The consistency check updates it. */
  @Column(name = "inconsistent_since", updatable = false)
  private Instant inconsistentSince;

  protected QueueCounterRow() {}

  public QueueCounterRow(long queueId) {
    this.queueId = queueId;
  }

  /** Reads counters from the next columns of a row: {@link #COLUMNS}. */
  public QueueCounterRow(ResultRow row) throws SQLException {
    queueId = row.number();
    stamp = row.number();
    storedMessages = row.number();
    storedBytes = row.number();
    inFlightMessages = row.number();
    inFlightBytes = row.number();
    deadLetterMessages = row.number();
    deadLetterBytes = row.number();
    nextSequence = row.number();
    nextFence = row.number();
    arrivals = row.number();
    starts = new QueueScanOffsets(row);
    inconsistentSince = row.instant();
    backlog = new BacklogCounts(row);
    sentMessages = row.number();
    parkedMessages = row.number();
    turns = row.text();
    rateUntil = row.numberOrNull();
    hasGate = row.flag();
    prepared = row.text();
    expiredMessages = row.number();
    if (waitingMessages() == 0) {
      backlog.clear(stamp);
    }
  }

  public long queueId() {
    return queueId;
  }

  public long stamp() {
    return stamp;
  }

  /**
   * Takes a new stamp. It is random, because a counted one could be used twice after a restore or a
   * failover.
   */
  public void newStamp() {
    long next = ThreadLocalRandom.current().nextLong();
    backlog.follow(stamp, next);
    stamp = next;
  }

  /** Keeps everything that sent and settled messages change, so that a command can be undone. */
  public void addToSavepoint(UnitOfWorkSavepoint savepoint) {
    QueueCounterRow kept = new QueueCounterRow(queueId);
    kept.copy(this);
    savepoint.onRollback(() -> copy(kept));
  }

  private void copy(QueueCounterRow other) {
    storedMessages = other.storedMessages;
    storedBytes = other.storedBytes;
    inFlightMessages = other.inFlightMessages;
    inFlightBytes = other.inFlightBytes;
    deadLetterMessages = other.deadLetterMessages;
    deadLetterBytes = other.deadLetterBytes;
    nextSequence = other.nextSequence;
    nextFence = other.nextFence;
    sentMessages = other.sentMessages;
    parkedMessages = other.parkedMessages;
    expiredMessages = other.expiredMessages;
    starts.copy(other.starts);
    backlog.copy(other.backlog);
  }

  public SendReservations reservations() {
    if (reservations == null) {
      reservations = new SendReservations(prepared);
    }
    return reservations;
  }

  public boolean hasGate() {
    return hasGate;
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
    if (inconsistentSince != null) {
      throw new RestanteException(
          ErrorCode.RECOVERY_REQUIRED,
          "The counters of the queue are inconsistent. An administrator must repair the queue.",
          ContradictionException.REPAIR_RETRY_AFTER);
    }
  }

  public QueueCounters counters() {
    return new QueueCounters(
        storedMessages,
        storedBytes,
        inFlightMessages,
        inFlightBytes,
        deadLetterMessages,
        deadLetterBytes);
  }

  public QueueBacklog backlog() {
    QueueBacklog counted =
        waitingMessages() == 0 ? new QueueBacklog(0L, 0L, null, null) : backlog.at(stamp);
    if (counted.readyMessages() == null) {
      return counted;
    }
    // Pending dead letters are the only unfinished messages without a counter.
    long pending = waitingMessages() - counted.readyMessages() - counted.scheduledMessages();
    return pending > 0
        ? new QueueBacklog(counted.readyMessages(), counted.scheduledMessages(), null, pending)
        : counted;
  }

  /** Returns true if the queue has pending dead letters, or is not counted. */
  public boolean mayHavePendingDeadLetters() {
    QueueBacklog counted = backlog();
    return counted.readyMessages() == null || counted.pendingDeadLetterMessages() != null;
  }

  /**
   * Counts the change of a message in the backlog.
   *
   * @param before null for a new message
   */
  public void count(MessageState before, MessageState after) {
    backlog.add(before, -1);
    backlog.add(after, 1);
  }

  public List<?> counterValues() {
    List<Object> values =
        new ArrayList<>(
            List.of(
                queueId,
                stamp,
                storedMessages,
                storedBytes,
                inFlightMessages,
                inFlightBytes,
                deadLetterMessages,
                deadLetterBytes,
                nextSequence,
                nextFence,
                arrivals));
    values.addAll(starts.values());
    values.addAll(backlog.values());
    values.addAll(Arrays.asList(sentMessages, parkedMessages, turns, rateUntil, expiredMessages));
    return values;
  }

  public boolean isEmpty() {
    return storedMessages == 0;
  }

  public long nextSequence() {
    return nextSequence;
  }

  public long nextFence() {
    return nextFence;
  }

  public long storedBytes() {
    return storedBytes;
  }

  public long inFlightMessages() {
    return inFlightMessages;
  }

  /** Returns how many messages are neither leased nor parked. No more than these can be leased. */
  public long waitingMessages() {
    return storedMessages - inFlightMessages - deadLetterMessages;
  }

  public long averageWaitingBytes() {
    return (storedBytes - inFlightBytes - deadLetterBytes) / Math.max(1, waitingMessages());
  }

  /**
   * Returns the next number for a message, or for a place or a turn behind all others. If it is for
   * a message that is leased in the order of arrival, call {@link QueueScanOffsets#includeUnread}.
   */
  public long takeSequence() {
    starts.skipUnread(nextSequence);
    return nextSequence++;
  }

  /** Returns a number that is higher than that of every earlier lease. */
  long takeFence() {
    return nextFence++;
  }

  public SubqueueTurns turns() {
    return SubqueueTurns.read(turns);
  }

  public void turns(SubqueueTurns summary) {
    turns = summary.json();
  }

  Long rateUntil() {
    return rateUntil;
  }

  void useRateUntil(long nanos) {
    rateUntil = nanos;
  }

  public long arrivals() {
    return arrivals;
  }

  public void addArrival() {
    arrivals++;
  }

  public QueueScanOffsets starts() {
    return starts;
  }

  /** Returns true if there may be messages from {@link QueueScanOffsets#nextUnread} on. */
  public boolean hasUnread() {
    return starts.nextUnread() < nextSequence;
  }

  /** Marks all present messages as read. Messages that were not leased must be included again. */
  public void readAll() {
    starts.readUpTo(nextSequence);
  }

  /** Returns true if the queue has room for more messages with this sum of bytes. */
  public boolean hasRoom(long messages, long bytes, QueuePolicy policy) {
    MessageVolume reserved = reservations().all();
    return messages <= policy.maxStoredMessages() - storedMessages - reserved.messages()
        && bytes <= policy.maxStoredBytes() - storedBytes - reserved.bytes();
  }

  /** Returns the refusal of a message for which the queue has no room. */
  public static RestanteException full() {
    return new RestanteException(
        ErrorCode.RESOURCE_EXHAUSTED,
        "The queue is full. Repeat the request later.",
        Duration.ofSeconds(1));
  }

  /** Adds a new message. */
  public void store(long bytes) {
    sentMessages++;
    storedMessages++;
    storedBytes += bytes;
  }

  void remove(long bytes) {
    ContradictionException.unless(
        storedMessages > inFlightMessages && storedBytes - inFlightBytes >= bytes);
    storedMessages--;
    storedBytes -= bytes;
  }

  /** Returns true if one more message of this size may be leased. */
  public boolean hasRoomInFlight(long bytes, QueuePolicy policy) {
    return inFlightMessages < policy.maxInFlightMessages()
        && bytes <= policy.maxInFlightBytes() - inFlightBytes;
  }

  /** Returns how many more messages may be leased. Returns 0 if the limit of bytes is reached. */
  public long freeInFlight(QueuePolicy policy) {
    return freeBytesInFlight(policy) > 0 ? policy.maxInFlightMessages() - inFlightMessages : 0;
  }

  /** Returns how many more bytes may be leased. Negative if the limit was lowered. */
  public long freeBytesInFlight(QueuePolicy policy) {
    return policy.maxInFlightBytes() - inFlightBytes;
  }

  void lease(long bytes) {
    inFlightMessages++;
    inFlightBytes += bytes;
  }

  void endLease(long bytes) {
    ContradictionException.unless(inFlightMessages > 0 && inFlightBytes >= bytes);
    inFlightMessages--;
    inFlightBytes -= bytes;
  }

  /** Returns true if one more message of this size may be parked. */
  boolean hasRoomToPark(long bytes, QueuePolicy policy) {
    return deadLetterMessages < policy.deadLetterMessages()
        && bytes <= policy.deadLetterBytes() - deadLetterBytes;
  }

  void park(long bytes) {
    parkedMessages++;
    deadLetterMessages++;
    deadLetterBytes += bytes;
  }

  void countExpired() {
    expiredMessages++;
  }

  public long expiredMessages() {
    return expiredMessages;
  }

  void unpark(long bytes) {
    ContradictionException.unless(deadLetterMessages > 0 && deadLetterBytes >= bytes);
    deadLetterMessages--;
    deadLetterBytes -= bytes;
  }
}

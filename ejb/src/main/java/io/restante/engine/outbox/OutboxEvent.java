package io.restante.engine.outbox;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.ResultRow;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * An outbox event. It is PENDING until a dispatcher has claimed and PUBLISHED it. Then it is DONE
 * when its consumer has carried it out, or DEAD after the last failed attempt. It changes only
 * under the lock of its row. The picture is in docs/internals/state-machines.md.
 */
final class OutboxEvent {
  static final String COLUMNS =
      """
      o.id, o.event_type, o.subject_type, o.subject_id, o.detail, o.created_at, o.available_at,
        o.coalesce_key, o.state, o.lease_until, o.attempts, o.generation, o.last_error, o.finished_at\
      """;

  /** The number of failed attempts after which an event is dead. */
  static final int MAX_ATTEMPTS = 10;

  /** The error of an event that was published, but not carried out in time. */
  static final String NOT_HANDLED = "NOT_HANDLED";

  /** The error of an event that waits for room in its mailbox. */
  static final String NO_ROOM = ErrorCode.MAILBOX_FULL.name();

  static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(5);

  private static final Duration CLAIM_TIMEOUT = Duration.ofSeconds(30);
  static final Duration CONSUMER_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration MIN_RETRY_DELAY = Duration.ofSeconds(1);

  /** The states of an event. The names are stored. */
  enum State {
    PENDING,
    PUBLISHED,
    DONE,
    DEAD
  }

  private final long id;
  private final OutboxEventType type;
  private final String subjectType;
  private final long subjectId;
  private final String detail;
  private final Instant createdAt;
  private State state = State.PENDING;
  private Instant availableAt;
  private Instant leaseUntil;
  private int attempts;
  private int generation;
  private String coalesceKey;
  private String lastError;
  private Instant finishedAt;

  /** Creates the event that an intent has just inserted. */
  OutboxEvent(long id, OutboxIntent intent) {
    this.id = id;
    type = intent.type();
    subjectType = intent.subjectType();
    subjectId = intent.subjectId();
    detail = intent.detail();
    createdAt = intent.at();
    availableAt = intent.dueAt();
    coalesceKey = intent.coalesceKey();
  }

  /** Reads the {@link #COLUMNS}. */
  static OutboxEvent read(ResultRow row) throws SQLException {
    OutboxEvent event =
        new OutboxEvent(
            row.number(),
            new OutboxIntent(
                OutboxEventType.valueOf(row.text()),
                row.text(),
                row.number(),
                row.text(),
                row.instant(),
                row.instant(),
                row.text()));
    event.state = State.valueOf(row.text());
    event.leaseUntil = row.instant();
    event.attempts = row.integer();
    event.generation = row.integer();
    event.lastError = row.text();
    event.finishedAt = row.instant();
    return event;
  }

  /** Returns the values for {@link OutboxStore#save}. */
  List<?> changeableValues() {
    return Arrays.asList(
        id,
        state.name(),
        availableAt,
        leaseUntil,
        attempts,
        generation,
        coalesceKey,
        lastError,
        finishedAt);
  }

  State state() {
    return state;
  }

  int attempts() {
    return attempts;
  }

  Instant availableAt() {
    return availableAt;
  }

  /** Returns null unless the event waits with a key. */
  String coalesceKey() {
    return coalesceKey;
  }

  long id() {
    return id;
  }

  DueOutboxEvent due() {
    return new DueOutboxEvent(id, type, subjectId, detail);
  }

  /**
   * Returns true if a consumer may carry the event out, and end its attempt. An event that waits
   * with a key has no attempt in flight, so a message or a result for it is late.
   */
  boolean isOpen() {
    return (state == State.PENDING || state == State.PUBLISHED) && coalesceKey == null;
  }

  boolean isDead() {
    return state == State.DEAD;
  }

  /** Returns true if the event is dead, and was not retried after this generation. */
  boolean isDead(int ofGeneration) {
    return isDead() && generation == ofGeneration;
  }

  OutboxState.Dead dead() {
    return new OutboxState.Dead(id, type, attempts, lastError, createdAt, finishedAt);
  }

  /** Returns the reference to this dead event. */
  DeadLetterReference reference(OutboxSubjectNames.Name subject) {
    return new DeadLetterReference(
        type.kind().orElseThrow(),
        subject.domain(),
        subject.resource(),
        null,
        id,
        generation,
        lastError,
        attempts,
        createdAt);
  }

  String subjectType() {
    return subjectType;
  }

  long subjectId() {
    return subjectId;
  }

  /**
   * Begins an attempt. The event is PUBLISHED before the broker has it, so that its consumer does
   * not compete with a second change. The reference to a dead letter has no consumer: it gets a
   * lease, until which no dispatcher begins another attempt.
   *
   * <p>Removes the coalesce key, so that the next intent with this key is stored as a new event.
   * All transactions that have relied on this event are committed, because each of them had locked
   * this row until then.
   */
  void claim(Instant now) {
    // An earlier claim that has expired was no call.
    if (!countsOnlyCalls() || leaseUntil == null) {
      attempts++;
    }
    coalesceKey = null;
    if (type == OutboxEventType.DEAD_LETTER) {
      leaseUntil = now.plus(CLAIM_TIMEOUT);
    } else {
      state = State.PUBLISHED;
      leaseUntil = null;
      availableAt = now.plus(CONSUMER_TIMEOUT);
    }
  }

  /**
   * Ends an attempt, and does not count it. The pause until the next attempt grows with the age of
   * the event.
   */
  void returnUncounted(Instant now) {
    hold(now.plus(pause(Duration.between(createdAt, now))));
  }

  /** Ends an attempt, and does not count it. The event is due again at the given time. */
  void hold(Instant until) {
    // The reconciler may have ended the attempt already.
    if (state == State.PUBLISHED || leaseUntil != null) {
      attempts = Math.max(0, attempts - 1);
    }
    state = State.PENDING;
    leaseUntil = null;
    availableAt = until;
  }

  /** Ends an attempt as {@link #hold} does. The event waits with a coalesce key. */
  void holdWithKey(String key, Instant until) {
    hold(until);
    coalesceKey = key;
  }

  /** Ends an attempt as {@link #hold} does, and records why. */
  void postpone(String reason, Instant until) {
    lastError = reason;
    hold(until);
  }

  /**
   * Ends an attempt that has found no room for its effect. The attempt does not count, and the
   * event is dead only when its time to live has passed.
   *
   * @param timeToLive counts from the creation of the event. Null if it waits without end
   */
  void awaitRoom(ErrorCode refusal, Duration timeToLive, Instant now) {
    lastError = refusal.name();
    if (timeToLive == null || now.isBefore(createdAt.plus(timeToLive))) {
      returnUncounted(now);
    } else {
      finish(State.DEAD, now);
    }
  }

  /** Ends an attempt as {@link #returnUncounted} does. The event waits with a coalesce key. */
  void backOff(String key, String reason, Instant now) {
    returnUncounted(now);
    lastError = reason;
    coalesceKey = key;
  }

  /**
   * Ends an attempt that Restante could not complete. For a webhook, the attempt does not count,
   * because its receiver has not failed.
   */
  void aborted(String error, Instant now) {
    if (!countsOnlyCalls()) {
      failed(error, now);
    } else if (error.equals(lastError)) {
      returnUncounted(now);
    } else {
      postpone(error, now.plus(pause(MIN_RETRY_DELAY)));
    }
  }

  private boolean countsOnlyCalls() {
    return type == OutboxEventType.WEBHOOK;
  }

  /** Marks the event as done. An effect in the database is in the same transaction. */
  void done(Instant now) {
    finish(State.DONE, now);
    lastError = null;
  }

  /**
   * Records a failed attempt. The event is tried again later, or is dead after the last attempt.
   */
  void failed(String error, Instant now) {
    lastError = error;
    if (attempts >= MAX_ATTEMPTS) {
      finish(State.DEAD, now);
    } else {
      state = State.PENDING;
      leaseUntil = null;
      availableAt = now.plus(pause(MIN_RETRY_DELAY.multipliedBy(1L << Math.max(0, attempts - 1))));
    }
  }

  /** Moves the next attempt, if there is one, and if it is earlier. */
  void notBefore(Instant time) {
    if (state == State.PENDING && availableAt.isBefore(time)) {
      availableAt = time;
    }
  }

  /**
   * Makes a dead event pending again, without attempts.
   *
   * @throws RestanteException CONFLICT if the event is not dead
   */
  void retry(Instant now) {
    if (!isDead()) {
      throw new RestanteException(
          ErrorCode.CONFLICT, "The event is not DEAD. Only dead events can be retried.");
    }
    state = State.PENDING;
    attempts = 0;
    generation++;
    finishedAt = null;
    availableAt = now;
  }

  /**
   * Returns a random pause of half to all of the wanted time, so that events that failed together
   * are not tried together. The wanted time is limited to between one second and five minutes.
   */
  private static Duration pause(Duration wanted) {
    long limit =
        Math.max(
            MIN_RETRY_DELAY.toMillis(), Math.min(MAX_RETRY_DELAY.toMillis(), wanted.toMillis()));
    return Duration.ofMillis(ThreadLocalRandom.current().nextLong(limit / 2, limit + 1));
  }

  private void finish(State end, Instant now) {
    state = end;
    leaseUntil = null;
    coalesceKey = null;
    finishedAt = now;
  }
}

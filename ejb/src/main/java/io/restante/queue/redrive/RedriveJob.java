package io.restante.queue.redrive;

import io.restante.error.ErrorCode;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.MessageListStore;
import io.restante.queue.store.QueueEntry;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A redrive job and its progress. The progress changes in the transaction that redrives the
 * messages, under the lock of the counters of the queue. So a crash loses no message, and none is
 * redriven twice.
 */
@Entity
@Table(name = "queue_redrive")
class RedriveJob {
  /** The number of dead letters that a batch reads. */
  static final int BATCH_SIZE = 500;

  /** How far a late job may catch up with its rate: the interval of the timer. */
  private static final Duration CATCH_UP_INTERVAL = Duration.ofSeconds(1);

  /** The shortest and the longest pause of a job whose batch was refused. */
  private static final Duration MIN_RETRY_DELAY = Duration.ofSeconds(1);

  private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(1);

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  private long id;

  @Column(name = "redrive_id", updatable = false)
  private String redriveId;

  @Column(name = "queue_id", updatable = false)
  private long queueId;

  @Column(name = "principal_id", updatable = false)
  private String principalId;

  @Column(updatable = false)
  private String reason;

  @Column(name = "ordering_key", updatable = false)
  private String orderingKey;

  @Column(name = "first_seen_from", updatable = false)
  private Instant firstSeenFrom;

  @Column(name = "first_seen_before", updatable = false)
  private Instant firstSeenBefore;

  @Column(name = "max_messages", updatable = false)
  private long maxMessages;

  @Column(name = "rate_per_second", updatable = false)
  private Integer ratePerSecond;

  @Column(name = "to_queue", updatable = false)
  private String toQueue;

  @Column(name = "include_pending", updatable = false)
  private boolean includePending;

  /** If true, {@link #doneParked} and {@link #lastParked} are sequences. */
  @Column(name = "to_source", updatable = false)
  private boolean toSource;

  @Column(name = "last_parked", updatable = false)
  private long lastParked;

  @Column(name = "done_parked")
  private long doneParked;

  @Column(name = "done_pending")
  private long donePending;

  private long redriven;
  private long skipped;

  /** Reasons with their counts. The messages that an earlier build has skipped have none. */
  @Column(name = "skipped_for")
  private String skippedFor;

  /** The error code of the last refusal. It counts only while the job is postponed. */
  @Column(name = "waiting_for")
  private String waitingFor;

  @Column(name = "created_at", updatable = false)
  private Instant createdAt;

  @Column(name = "next_at")
  private Instant nextAt;

  @Column(name = "finished_at")
  private Instant finishedAt;

  @Column(name = "refused_at")
  private Instant refusedAt;

  private boolean stopped;

  protected RedriveJob() {}

  /**
   * @param lastParked the last parked sequence of the job. Messages that are parked later are not
   *     redriven, also if they were redriven before
   */
  RedriveJob(
      String redriveId,
      String principalId,
      QueueEntry queue,
      RedriveOptions options,
      long lastParked,
      Instant now) {
    this.redriveId = redriveId;
    this.queueId = queue.id();
    this.principalId = principalId;
    this.reason = options.filter().reason();
    this.orderingKey = options.filter().orderingKey();
    this.firstSeenFrom = options.filter().firstSeenFrom();
    this.firstSeenBefore = options.filter().firstSeenBefore();
    this.maxMessages = options.max();
    this.ratePerSecond = options.ratePerSecond();
    this.toQueue = options.to();
    this.includePending = options.includePending();
    this.toSource = options.toSource();
    this.lastParked = lastParked;
    this.createdAt = now;
    this.nextAt = now;
  }

  String redriveId() {
    return redriveId;
  }

  String principalId() {
    return principalId;
  }

  long doneParked() {
    return doneParked;
  }

  long donePending() {
    return donePending;
  }

  /** Returns true if the job is past the dead letters, and searches the pending ones. */
  boolean isAtPending() {
    return includePending && doneParked == lastParked;
  }

  /** Lets the search for pending dead letters begin after the present messages. */
  void skipPending() {
    donePending = lastParked;
  }

  long lastParked() {
    return lastParked;
  }

  /** Returns the result of the job, for the audit. */
  String summary() {
    return redriveId + ": redriven " + redriven + ", skipped " + skipped;
  }

  boolean isDue(Instant now) {
    return nextAt != null && !nextAt.isAfter(now);
  }

  boolean isFinished() {
    return finishedAt != null;
  }

  /**
   * The result for one message.
   *
   * @param skippedFor why the message stays parked, or null
   */
  record Outcome(boolean redriven, String skippedFor) {
    static final Outcome REDRIVEN = new Outcome(true, null);
    static final Outcome EXPIRED = new Outcome(false, "EXPIRED");

    /** The batch ends before the message. */
    static final Outcome LATER = new Outcome(false, null);

    static Outcome refused(ErrorCode code) {
      return new Outcome(false, code.name());
    }
  }

  /**
   * Redrives the next messages, at most as many as the rate allows in a second. Finishes the job
   * after the last one.
   *
   * @param next the dead letters behind {@link #doneParked}, or the pending ones behind {@link
   *     #donePending}
   */
  void redrive(
      MessageListStore.SearchResult next, Function<QueueMessage, Outcome> redrive, Instant now) {
    boolean pending = isAtPending();
    RedriveFilter filter = filter();
    long allowed = allowed();
    long redrivenNow = 0;
    int seen = 0;
    for (QueueMessage read : next.messages()) {
      if (redrivenNow == allowed) {
        break;
      }
      if (filter.accepts(read) && !(pending && becamePendingLater(read))) {
        Outcome outcome = redrive.apply(read);
        if (outcome.equals(Outcome.LATER)) {
          break;
        }
        if (outcome.redriven()) {
          redrivenNow++;
        } else {
          skip(outcome.skippedFor());
        }
      }
      seen++;
      advance(pending, pending || toSource ? read.sequence() : read.place());
    }
    redriven += redrivenNow;
    boolean seenAll = seen == next.messages().size();
    if (seenAll) {
      advance(pending, next.end());
    }
    boolean atEnd = seenAll && (next.complete() || next.end() >= lastParked);
    if (redriven == maxMessages || (atEnd && pending == includePending)) {
      finishedAt = now;
      nextAt = null;
    } else if (ratePerSecond != null) {
      scheduleNext(redrivenNow, now);
    }
  }

  /**
   * Returns true for a message that the caller has not counted, or that this job may have redriven.
   * A node of release 8 gives a pending message no new place, so the time is checked, too.
   */
  private boolean becamePendingLater(QueueMessage pending) {
    return pending.place() > lastParked || pending.status().time().isAfter(createdAt);
  }

  /** Returns how many messages the next batch may redrive. */
  long allowed() {
    return Math.min(ratePerSecond == null ? BATCH_SIZE : ratePerSecond, maxMessages - redriven);
  }

  private void skip(String why) {
    Map<String, Long> counts = skipReasons();
    counts.merge(why, 1L, Long::sum);
    skippedFor = counts.entrySet().stream().map(Object::toString).collect(Collectors.joining(","));
    skipped++;
  }

  /** Records why the job is postponed. */
  void waitFor(ErrorCode refusal) {
    waitingFor = refusal.name();
  }

  private Map<String, Long> skipReasons() {
    Map<String, Long> counts = new TreeMap<>();
    Stream.ofNullable(skippedFor)
        .flatMap(all -> Stream.of(all.split(",", -1)))
        .map(each -> each.split("=", 2))
        .forEach(parts -> counts.put(parts[0], Long.valueOf(parts[1])));
    return counts;
  }

  private void advance(boolean pending, long done) {
    if (pending) {
      donePending = done;
    } else {
      doneParked = done;
    }
  }

  /** Schedules the next batch from the previous due time, so that a late timer catches up. */
  void scheduleNext(long redrivenNow, Instant now) {
    Instant earliest = now.minus(CATCH_UP_INTERVAL);
    Instant due = nextAt.isBefore(earliest) ? earliest : nextAt;
    nextAt = due.plus(Duration.ofMillis(redrivenNow * 1_000 / ratePerSecond));
  }

  /**
   * Postpones the job after its batch was refused. The pause is as long as the job has been
   * refused, within limits, so that refused jobs do not block others.
   *
   * @return whether the batch before was not refused
   */
  boolean postpone(Instant now) {
    boolean begins = refusedAt == null;
    if (begins) {
      refusedAt = now;
    }
    Duration wait = Duration.between(refusedAt, now);
    if (wait.compareTo(MIN_RETRY_DELAY) < 0) {
      wait = MIN_RETRY_DELAY;
    } else if (wait.compareTo(MAX_RETRY_DELAY) > 0) {
      wait = MAX_RETRY_DELAY;
    }
    nextAt = now.plus(wait);
    return begins;
  }

  /**
   * Ends a refusal.
   *
   * @return whether the batch before was refused
   */
  boolean resume() {
    boolean resumes = refusedAt != null;
    refusedAt = null;
    waitingFor = null;
    return resumes;
  }

  /** Ends the job before its next batch. Returns false if it has ended already. */
  boolean stop(Instant now) {
    if (isFinished()) {
      return false;
    }
    stopped = true;
    finishedAt = now;
    nextAt = null;
    refusedAt = null;
    return true;
  }

  RedriveProgress progress() {
    return new RedriveProgress(
        redriveId,
        options(),
        redriven,
        skipped,
        skipReasons(),
        createdAt,
        finishedAt,
        stopped,
        refusedAt == null ? null : new RedriveProgress.Wait(waitingFor, refusedAt));
  }

  RedriveOptions options() {
    return new RedriveOptions(
        filter(), maxMessages, ratePerSecond, toQueue, includePending, toSource);
  }

  private RedriveFilter filter() {
    return new RedriveFilter(reason, orderingKey, firstSeenFrom, firstSeenBefore);
  }
}

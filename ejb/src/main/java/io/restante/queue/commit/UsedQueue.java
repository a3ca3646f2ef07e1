package io.restante.queue.commit;

import io.restante.queue.message.MessageMark;
import io.restante.queue.store.QueueEntry;
import io.restante.resource.Amount;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * What this node knows of a queue that its applications use: its last look, its messages in the
 * intake, and the marks that no batch has finished. Nothing is lost with it, because timers find
 * rows and marks, too. Times are those of a {@link io.restante.time.Ticker}.
 */
final class UsedQueue {
  /** The messages of a node that are not taken in, with those of transactions that commit. */
  static final Amount LIMIT = new Amount(1_000, 16 << 20);

  /** After this many rows, the intake begins a new epoch. */
  static final int EPOCH_ROWS = 5_000;

  /** If this many follow-ups wait for the queue, the next one waits until one of them ends. */
  static final int MOST_RUNNING = 8;

  /** The timers of their leases finish the messages beyond this number. */
  static final int MOST_MARKS = 10_000;

  /** The follow-ups of a busy queue have this distance, because each costs more than a commit. */
  static final Duration INTERVAL = Duration.ofMillis(100);

  private static final long LOOK_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final QueueEntry entry;
  private Look look;
  private long lookedAt;

  /** The messages that the look may lack. */
  private Amount sinceLook = Amount.NONE;

  private boolean hasAdmitted;
  private Amount notTakenIn = Amount.NONE;
  private Amount committed = Amount.NONE;
  private List<MessageMark> marks = new ArrayList<>();
  private boolean scheduled;
  private Long lastBegin;
  private int running;
  private long rowsOfEpoch;

  /** The work of one follow-up. */
  record Work(Amount sent, List<MessageMark> marks) {}

  UsedQueue(QueueEntry entry) {
    this.entry = entry;
  }

  QueueEntry entry() {
    return entry;
  }

  /** Returns the last look, unless it is older than a second. */
  synchronized Optional<Look> look(long now) {
    return now - lookedAt < LOOK_NANOS ? Optional.ofNullable(look) : Optional.empty();
  }

  synchronized Look saw(Look seen, long now) {
    look = seen;
    lookedAt = now;
    sinceLook = notTakenIn;
    hasAdmitted = false;
    return seen;
  }

  synchronized void forgetLook() {
    look = null;
  }

  /** Returns true if a new look may find more room, because the last one has been used up. */
  synchronized boolean hasUsedLook() {
    return hasAdmitted;
  }

  /** Counts messages for the intake. Returns false if the queue or this node has no room. */
  synchronized boolean admit(Look seen, Amount more) {
    Amount all = notTakenIn.plus(more);
    if (all.messages() > LIMIT.messages()
        || all.bytes() > LIMIT.bytes()
        || !seen.hasRoom(sinceLook.plus(more))) {
      return false;
    }
    notTakenIn = all;
    sinceLook = sinceLook.plus(more);
    hasAdmitted = true;
    return true;
  }

  /** Stops counting admitted messages: they were not committed, or a batch has looked at them. */
  synchronized void release(Amount admitted) {
    notTakenIn = notTakenIn.minus(admitted);
  }

  /** Adds work for a follow-up: that of a commit, or of a follow-up that has failed. */
  synchronized void add(Work work) {
    committed = committed.plus(work.sent());
    work.marks().stream().limit(MOST_MARKS - marks.size()).forEach(marks::add);
  }

  /**
   * Returns after which time the caller must call {@link #begin}, if work waits for nothing else.
   */
  synchronized Optional<Duration> schedule(long now) {
    if (scheduled || !mayBegin()) {
      return Optional.empty();
    }
    scheduled = true;
    return Optional.of(
        lastBegin == null
            ? Duration.ZERO
            : Duration.ofNanos(Math.max(0, lastBegin + INTERVAL.toNanos() - now)));
  }

  /** Returns the work for a follow-up, if one may run. Then {@link #end} must follow. */
  synchronized Optional<Work> begin(long now) {
    scheduled = false;
    if (!mayBegin()) {
      return Optional.empty();
    }
    lastBegin = now;
    Work work = new Work(committed, marks);
    committed = Amount.NONE;
    marks = new ArrayList<>();
    running++;
    return Optional.of(work);
  }

  /**
   * Ends a follow-up.
   *
   * @param isRepeated whether it has failed, and a later one must do its work
   */
  synchronized void end(Work work, boolean isRepeated) {
    running--;
    if (isRepeated) {
      add(work);
    } else {
      release(work.sent());
      rowsOfEpoch += work.sent().messages();
    }
  }

  /** Returns true once for each epoch that has enough rows of this node. */
  synchronized boolean endsEpoch() {
    boolean ends = rowsOfEpoch >= EPOCH_ROWS;
    rowsOfEpoch = ends ? 0 : rowsOfEpoch;
    return ends;
  }

  private boolean mayBegin() {
    return running < MOST_RUNNING && (committed.messages() > 0 || !marks.isEmpty());
  }
}

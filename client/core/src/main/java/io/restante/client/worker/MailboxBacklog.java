package io.restante.client.worker;

import io.restante.client.concurrent.Deadline;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The envelopes that a {@link MailboxWorker} has pulled and not finalized. Those that must keep
 * their order share a lane, and only the first of a lane is handled.
 *
 * <p>The worker reads past a blocked sender to find the others. If bodies fill the memory, it keeps
 * only the sequences of further envelopes.
 *
 * <p>An envelope that leaves the quarantine appears below the position of the worker. So the worker
 * reads from the start when the backlog is empty, and otherwise from time to time.
 */
final class MailboxBacklog {
  private static final int MAX_ENVELOPES = 100_000;
  static final int MAX_BYTES = 32 << 20;
  private static final int MAX_DECISIONS = 1_000;

  /** An estimate for the fields of an envelope beside its body. */
  private static final int ENVELOPE_BYTES = 512;

  static final Duration REREAD_INTERVAL = Duration.ofMinutes(1);

  /** A reread downloads the backlog again, so each envelope lengthens the interval. */
  private static final Duration REREAD_DELAY_PER_ENVELOPE = Duration.ofMillis(30);

  /** Returns nanoseconds. */
  private final LongSupplier clock;

  private final int concurrency;
  private final MailboxWorkerBuilder.Order order;

  /** The entries behind the first of each lane, which is scheduled or running. */
  private final Map<String, Queue<Entry>> lanes = new HashMap<>();

  private final Queue<Entry> scheduled =
      new PriorityQueue<>(Comparator.comparing(Entry::due).thenComparingLong(Entry::sequence));
  private final Queue<Decision> decisions = new ArrayDeque<>();

  /** The sequence of each of the decisions, in the same order. */
  private final Queue<Long> decided = new ArrayDeque<>();

  /** The sequences that a reread must not add again. */
  private final Set<Long> known = new HashSet<>();

  /** These stay known until the next pull, because a pull in flight may still return them. */
  private final List<Long> ended = new ArrayList<>();

  private long rereadAtNanos;
  private int undecided;
  private int busyHandlers;
  private long bytes;
  private long lastSequence;
  private long highestSequence;

  /**
   * An envelope that waits for its handler.
   *
   * @param envelope null if it must be pulled again
   */
  record Entry(String lane, long sequence, PendingEnvelope envelope, int failures, Deadline due) {}

  /**
   * A commit or discard that the server has not confirmed.
   *
   * @param discard null for a commit
   */
  record Decision(EnvelopeIdentity identity, DiscardReason discard) {}

  MailboxBacklog(int concurrency, MailboxWorkerBuilder.Order order, LongSupplier clock) {
    this.clock = clock;
    this.concurrency = concurrency;
    this.order = order;
    postponeReread();
  }

  /** Waits until a handler lacks work, and returns the sequence after which to pull. */
  synchronized long awaitRoom() throws InterruptedException {
    while (undecided >= MAX_ENVELOPES || busyHandlers >= concurrency || nanosUntilDue() <= 0) {
      wait();
    }
    ended.forEach(known::remove);
    ended.clear();
    if (known.isEmpty() || clock.getAsLong() - rereadAtNanos >= 0) {
      lastSequence = 0;
      postponeReread();
    }
    return lastSequence;
  }

  synchronized void add(PendingEnvelope envelope) {
    lastSequence = envelope.sequence();
    if (!known.add(envelope.sequence())) {
      // The interval counts from the end of a reread, so that a slow one reaches new envelopes.
      postponeReread();
      return;
    }
    String lane =
        order == MailboxWorkerBuilder.Order.NONE
            ? Long.toString(envelope.sequence())
            : envelope.sender();
    PendingEnvelope kept = bytes + sizeOf(envelope) <= MAX_BYTES ? envelope : null;
    Entry entry = new Entry(lane, envelope.sequence(), kept, 0, Deadline.in(Duration.ZERO));
    bytes += sizeOf(kept);
    undecided++;
    boolean isReleased = envelope.sequence() < highestSequence;
    highestSequence = Math.max(highestSequence, envelope.sequence());
    if (lanes.containsKey(lane)) {
      lanes.get(lane).add(entry);
      if (isReleased) {
        reschedule(lane);
      }
    } else {
      lanes.put(lane, new PriorityQueue<>(1, Comparator.comparingLong(Entry::sequence)));
      scheduled.add(entry);
      notifyAll();
    }
  }

  /** Lets the lowest entry of a lane take the place of its scheduled one, if it has one. */
  private void reschedule(String lane) {
    scheduled.stream()
        .filter(first -> first.lane().equals(lane))
        .findAny()
        .ifPresent(
            first -> {
              scheduled.remove(first);
              schedule(first);
            });
  }

  /** Returns an entry to its lane, and schedules the lowest one of the lane. */
  private void schedule(Entry entry) {
    Queue<Entry> lane = lanes.get(entry.lane());
    lane.add(entry);
    scheduled.add(lane.remove());
    notifyAll();
  }

  private void postponeReread() {
    Duration interval = REREAD_INTERVAL.plus(REREAD_DELAY_PER_ENVELOPE.multipliedBy(undecided));
    rereadAtNanos = clock.getAsLong() + interval.toNanos();
  }

  /**
   * Waits for a free handler and a due entry. The handler is busy until {@link #retry} or {@link
   * #finish}.
   */
  synchronized Entry awaitNext() throws InterruptedException {
    for (long nanos = nanosUntilNext(); nanos > 0; nanos = nanosUntilNext()) {
      TimeUnit.NANOSECONDS.timedWait(this, nanos);
    }
    Entry next = scheduled.remove();
    bytes -= sizeOf(next.envelope());
    busyHandlers++;
    notifyAll();
    return next;
  }

  /** Schedules an entry without its envelope, which may expire or be finalized during the delay. */
  synchronized void retry(Entry entry, int failures, Duration delay) {
    busyHandlers--;
    schedule(new Entry(entry.lane(), entry.sequence(), null, failures, Deadline.in(delay)));
  }

  /** Queues the decision on an entry, and lets its lane continue. */
  synchronized void finish(Entry entry, Decision decision) {
    decisions.add(decision);
    decided.add(entry.sequence());
    continueLane(entry);
  }

  /** Drops an entry that is not pending any more, and lets its lane continue. */
  synchronized void finish(Entry entry) {
    ended.add(entry.sequence());
    continueLane(entry);
  }

  private void continueLane(Entry entry) {
    Entry next = lanes.get(entry.lane()).poll();
    if (next == null) {
      lanes.remove(entry.lane());
    } else {
      scheduled.add(next);
    }
    undecided--;
    busyHandlers--;
    notifyAll();
  }

  /**
   * Returns the oldest decisions for one request: up to 100 commits, or one discard. They stay
   * until {@link #confirmed}.
   */
  synchronized List<Decision> awaitDecisions() throws InterruptedException {
    while (decisions.isEmpty()) {
      wait();
    }
    List<Decision> commits =
        decisions.stream()
            .takeWhile(decision -> decision.discard() == null)
            .limit(PullQuery.MAX_LIMIT)
            .toList();
    return commits.isEmpty() ? List.of(decisions.element()) : commits;
  }

  synchronized void confirmed(List<Decision> batch) {
    for (Decision decision : batch) {
      decisions.remove(decision);
      ended.add(decided.remove());
    }
    notifyAll();
  }

  synchronized void awaitIdleHandlers(Deadline deadline) throws InterruptedException {
    deadline.await(this, () -> busyHandlers == 0);
  }

  synchronized void awaitConfirmed(Deadline deadline) throws InterruptedException {
    deadline.await(this, decisions::isEmpty);
  }

  private long nanosUntilNext() {
    return busyHandlers < concurrency && decisions.size() < MAX_DECISIONS
        ? nanosUntilDue()
        : Long.MAX_VALUE;
  }

  private long nanosUntilDue() {
    return scheduled.isEmpty() ? Long.MAX_VALUE : scheduled.element().due().nanosLeft();
  }

  private static int sizeOf(PendingEnvelope envelope) {
    if (envelope == null) {
      return 0;
    }
    return ENVELOPE_BYTES + (envelope.body() == null ? 0 : envelope.body().length);
  }
}

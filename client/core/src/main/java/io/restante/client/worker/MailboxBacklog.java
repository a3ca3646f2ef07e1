package io.restante.client.worker;

import io.restante.client.concurrent.Deadline;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * The envelopes that a {@link MailboxWorker} has pulled and not finalized. Those that must keep
 * their order share a lane, and only the first of a lane is handled.
 *
 * <p>The worker reads past a blocked sender to find the others. If bodies fill the memory, it keeps
 * only the sequences of further envelopes.
 */
final class MailboxBacklog {
  private static final int MAX_ENVELOPES = 100_000;
  static final int MAX_BYTES = 32 << 20;
  private static final int MAX_DECISIONS = 1_000;

  /** An estimate for the fields of an envelope beside its body. */
  private static final int ENVELOPE_BYTES = 512;

  private final int concurrency;
  private final MailboxWorkerBuilder.Order order;

  /** The entries behind the first of each lane, which is scheduled or running. */
  private final Map<String, Queue<Entry>> lanes = new HashMap<>();

  private final Queue<Entry> scheduled =
      new PriorityQueue<>(Comparator.comparing(Entry::due).thenComparingLong(Entry::sequence));
  private final Queue<Decision> decisions = new ArrayDeque<>();
  private int undecided;
  private int busyHandlers;
  private long bytes;
  private long lastSequence;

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

  MailboxBacklog(int concurrency, MailboxWorkerBuilder.Order order) {
    this.concurrency = concurrency;
    this.order = order;
  }

  /**
   * Waits until a handler lacks work, and returns the sequence after which to pull. An empty
   * backlog begins at 0, to find envelopes that have left the quarantine.
   */
  synchronized long awaitRoom() throws InterruptedException {
    while (undecided >= MAX_ENVELOPES || busyHandlers >= concurrency || nanosUntilDue() <= 0) {
      wait();
    }
    if (undecided == 0 && decisions.isEmpty()) {
      lastSequence = 0;
    }
    return lastSequence;
  }

  synchronized void add(PendingEnvelope envelope) {
    String lane =
        order == MailboxWorkerBuilder.Order.NONE
            ? Long.toString(envelope.sequence())
            : envelope.sender();
    PendingEnvelope kept = bytes + sizeOf(envelope) <= MAX_BYTES ? envelope : null;
    Entry entry = new Entry(lane, envelope.sequence(), kept, 0, Deadline.in(Duration.ZERO));
    bytes += sizeOf(kept);
    undecided++;
    lastSequence = envelope.sequence();
    if (lanes.containsKey(lane)) {
      lanes.get(lane).add(entry);
    } else {
      lanes.put(lane, new ArrayDeque<>(1));
      scheduled.add(entry);
      notifyAll();
    }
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
    scheduled.add(new Entry(entry.lane(), entry.sequence(), null, failures, Deadline.in(delay)));
    busyHandlers--;
    notifyAll();
  }

  /** Queues the decision on an entry, and lets its lane continue. */
  synchronized void finish(Entry entry, Decision decision) {
    decisions.add(decision);
    finish(entry);
  }

  /** Lets the lane of an entry continue. */
  synchronized void finish(Entry entry) {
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
    batch.forEach(decisions::remove);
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

package io.restante.client.outbox;

import io.restante.client.concurrent.Deadline;
import io.restante.client.concurrent.Loop;
import io.restante.client.monitor.LogNames;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Starts a transfer for each due target while this process holds the lease. A target has one
 * transfer at a time.
 */
final class Sender {
  private static final System.Logger LOG = System.getLogger(Sender.class.getName());
  private static final String NAME = "restante-outbox-sender";
  private static final int PARALLEL_TARGETS = 8;

  /** JDBC does not report the commits of the application, so the sender polls. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(1);

  private final Loop loop = new Loop(NAME);
  private final ExecutorService threads =
      Executors.newFixedThreadPool(PARALLEL_TARGETS, task -> new Thread(task, NAME));
  private final Set<Target> running = ConcurrentHashMap.newKeySet();
  private final SenderLease lease;
  private final PendingRows rows;
  private final Transfer transfer;
  private boolean changed;

  Sender(SenderLease lease, PendingRows rows, Transfer transfer) {
    this.lease = lease;
    this.rows = rows;
    this.transfer = transfer;
  }

  void start() {
    loop.start(this::step, lease::release);
  }

  /** Ends the wait for the next poll. */
  synchronized void rowsChanged() {
    changed = true;
    notifyAll();
  }

  /** Cancels the running requests, whose rows stay pending, and releases the lease. */
  void stop() {
    loop.stop();
    threads.shutdownNow();
  }

  void awaitEnd(Deadline deadline) throws InterruptedException {
    loop.awaitEnd(deadline);
    threads.awaitTermination(deadline.nanosLeft(), TimeUnit.NANOSECONDS);
  }

  private void step() throws InterruptedException {
    lease.hold().ifPresent(this::startTransfers);
    synchronized (this) {
      Deadline.in(POLL_INTERVAL).await(this, () -> changed);
      changed = false;
    }
  }

  private void startTransfers(long fence) {
    // A transfer that ends during the query may have postponed or blocked its target.
    Set<Target> runningBefore = Set.copyOf(running);
    for (Target target : rows.dueTargets(PARALLEL_TARGETS)) {
      if (!runningBefore.contains(target) && running.size() < PARALLEL_TARGETS) {
        running.add(target);
        threads.execute(() -> runTransfer(target, fence));
      }
    }
  }

  private void runTransfer(Target target, long fence) {
    try {
      transfer.run(target, fence);
    } catch (RuntimeException failure) {
      // The message of a foreign exception may quote a body or a token.
      LOG.log(
          Level.WARNING,
          "The outbox retries {0} after {1}.",
          LogNames.of(target.name()),
          failure.getClass().getName());
      pause();
    } finally {
      running.remove(target);
      rowsChanged();
    }
  }

  /** The database may be unable to store a delay. */
  private static void pause() {
    try {
      Thread.sleep(PAUSE_AFTER_FAILURE.toMillis());
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}

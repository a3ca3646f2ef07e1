package io.restante.scheduling.due;

import io.restante.due.SendRefusal;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ErrorCode;
import io.restante.platform.database.FailureLog;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Polls for due schedules, or for due deadlines of sagas, at each full second. A round reads the
 * rows that became due since the last one, and then older ones until the next second begins. So new
 * work does not wait behind a backlog.
 */
final class DueLoop implements Runnable {
  private static final int PAGE_SIZE = 1_000;
  private static final int POLL_INTERVAL_MILLIS = 1_000;

  /** Prevents a busy loop if the clock stands just before a full second. */
  private static final int MIN_WAIT_MILLIS = 20;

  private final ResourceKind kind;
  private final DueLoopContext node;
  private final DueBatches batches;
  private final Semaphore wakeUp = new Semaphore(0);
  private final Set<String> retried = ConcurrentHashMap.newKeySet();
  private volatile boolean stopped;
  private Instant lastRound = Instant.EPOCH;
  private DueRows.Position backlog = DueRows.Position.FIRST;

  DueLoop(DueWork work, DueLoopContext node) {
    this.kind = work.kind();
    this.node = node;
    this.batches = new DueBatches(work, node::run, wakeUp::release);
  }

  /** Lets the next round try the rows that wait after this refusal. */
  void retry(ErrorCode refusal) {
    retried.add(refusal.name());
  }

  void stop() {
    stopped = true;
    wakeUp.release();
  }

  @Override
  public void run() {
    try {
      while (!stopped) {
        try {
          round(node.now().truncatedTo(ChronoUnit.SECONDS));
        } catch (RuntimeException | Error failure) {
          FailureLog.failed("The search for due rows of " + kind.label(), failure);
        }
        awaitNextRound();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void round(Instant second) throws InterruptedException {
    Instant previous = lastRound.isAfter(second) ? second : lastRound;
    lastRound = second;
    if (!node.dispatches()
        || (retried.isEmpty()
            && node.rows().page(kind, DueRows.Position.FIRST, second, 1).isEmpty())
        || !node.hasRightClock()) {
      return;
    }
    scanNew(DueRows.Position.after(previous), second);
    backlog = scan(backlog, previous, row -> true);
    if (previous.isBefore(second) && !retried.isEmpty()) {
      Set<String> refusals = new HashSet<>(retried);
      retried.removeAll(refusals);
      scan(
          DueRows.Position.after(second),
          second.plus(SendRefusal.LONGEST_WAIT),
          row -> refusals.contains(row.refusal()));
    }
  }

  /** If very many rows become due at once, the targets that fill the first page come last. */
  private void scanNew(DueRows.Position start, Instant until) throws InterruptedException {
    List<DueRows.DueEntry> first = node.rows().page(kind, start, until, PAGE_SIZE);
    if (first.size() < PAGE_SIZE) {
      batches.run(first);
      return;
    }
    Set<String> crowded = first.stream().map(DueRows.DueEntry::target).collect(Collectors.toSet());
    scan(first.get(PAGE_SIZE - 1).position(), until, row -> !crowded.contains(row.target()));
    scan(start, until, row -> true);
  }

  /**
   * Runs at least one page, and more until the second of the round is over. Returns where the next
   * scan begins.
   */
  private DueRows.Position scan(
      DueRows.Position start, Instant until, Predicate<DueRows.DueEntry> selected)
      throws InterruptedException {
    DueRows.Position after = start;
    do {
      List<DueRows.DueEntry> page = node.rows().page(kind, after, until, PAGE_SIZE);
      batches.run(page.stream().filter(selected).toList());
      if (page.size() < PAGE_SIZE) {
        return DueRows.Position.FIRST;
      }
      after = page.get(PAGE_SIZE - 1).position();
    } while (!stopped && node.now().getEpochSecond() == lastRound.getEpochSecond());
    return after;
  }

  /** Waits for the next full second by the monotonic clock, unless it has begun. */
  private void awaitNextRound() throws InterruptedException {
    long elapsed = Duration.between(lastRound, node.now()).toMillis();
    long wait =
        elapsed >= POLL_INTERVAL_MILLIS
            ? 0
            : Math.max(MIN_WAIT_MILLIS, POLL_INTERVAL_MILLIS - Math.max(0, elapsed));
    if (wakeUp.tryAcquire(wait, TimeUnit.MILLISECONDS)) {
      wakeUp.drainPermits();
    }
  }
}

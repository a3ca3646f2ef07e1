package io.restante.engine.notification;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Checks the tokens and grants of waiting consumers: after a change of access, and once a minute.
 * The periodic check counts as a use of the token, and keeps the caches warm.
 *
 * <p>A check only ends a wait early. No content depends on it, because each read checks again.
 */
final class AccessChecks {
  /** The first check finds a change between the consumer's own check and its registration. */
  static final Duration FIRST_DELAY = Duration.ofMillis(500);

  private static final Duration MIN_INTERVAL = Duration.ofSeconds(45);
  static final Duration MAX_INTERVAL = Duration.ofSeconds(55);

  /** Many checks with cold caches delay those of a changed principal by at most this time. */
  static final Duration MAX_RUN_TIME = Duration.ofMillis(250);

  private static final Duration SCAN_INTERVAL = Duration.ofSeconds(5);

  private final LongSupplier nanoTime;
  private final Set<Check> checks = ConcurrentHashMap.newKeySet();

  /** The checks that are due before the next scan. Most runs look only at these. */
  private final Set<Check> upcoming = ConcurrentHashMap.newKeySet();

  private final Set<String> changedPrincipals = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean allChanged = new AtomicBoolean();
  private long nextScan;

  AccessChecks(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.nextScan = nanoTime.getAsLong();
  }

  /** Registers a check, and returns the task that removes it. */
  Runnable add(String principalId, Runnable requirement, Runnable onFailure) {
    Check check = new Check(principalId, requirement, onFailure);
    checks.add(check);
    upcoming.add(check);
    return () -> {
      checks.remove(check);
      upcoming.remove(check);
    };
  }

  void principalChanged(String principalId) {
    changedPrincipals.add(principalId);
  }

  void allChanged() {
    allChanged.set(true);
  }

  /** Runs due checks, first those of changed principals. Only one thread may call this. */
  void runDue() {
    long begun = nanoTime.getAsLong();
    boolean all = allChanged.getAndSet(false);
    Set<String> principals = new HashSet<>();
    changedPrincipals.removeIf(principals::add);
    if (all || !principals.isEmpty() || begun - nextScan >= 0) {
      scan(begun, principalId -> all || principals.contains(principalId));
    }
    Deque<Check> due = new ArrayDeque<>();
    for (Check check : upcoming) {
      if (principals.contains(check.principalId)) {
        due.addFirst(check);
      } else if (begun - check.dueAt >= 0) {
        due.addLast(check);
      }
    }
    while (!due.isEmpty() && nanoTime.getAsLong() - begun < MAX_RUN_TIME.toNanos()) {
      due.remove().run();
    }
  }

  private void scan(long now, Predicate<String> hasChanged) {
    nextScan = now + SCAN_INTERVAL.toNanos();
    for (Check check : checks) {
      if (hasChanged.test(check.principalId)) {
        check.dueAt = now;
      }
      if (nextScan - check.dueAt >= 0) {
        upcoming.add(check);
      }
    }
  }

  private final class Check {
    private final String principalId;
    private final Runnable requirement;
    private final Runnable onFailure;
    private long dueAt = nanoTime.getAsLong() + FIRST_DELAY.toNanos();

    Check(String principalId, Runnable requirement, Runnable onFailure) {
      this.principalId = principalId;
      this.requirement = requirement;
      this.onFailure = onFailure;
    }

    void run() {
      upcoming.remove(this);
      if (!checks.contains(this)) {
        return;
      }
      dueAt =
          nanoTime.getAsLong()
              + ThreadLocalRandom.current()
                  .nextLong(MIN_INTERVAL.toNanos(), MAX_INTERVAL.toNanos());
      try {
        requirement.run();
      } catch (RuntimeException refusal) {
        // The consumer's next read meets the same refusal, and reports it.
        onFailure.run();
      }
    }
  }
}

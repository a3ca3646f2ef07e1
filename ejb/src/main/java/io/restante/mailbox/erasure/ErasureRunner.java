package io.restante.mailbox.erasure;

import io.restante.platform.database.FailureLog;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Takes each erasure through its steps: the mailbox, the stored answers, the principal (ADR 76).
 *
 * <p>The database only stores that a principal is being erased. The progress is in the memory of
 * each node, so after a crash all steps and waits run again. A wait begins when this node has seen
 * the commit before it. So the nodes need no common clock.
 */
final class ErasureRunner {
  /** Each node evicts a principal or a mailbox within two seconds of its change (ADR 71). */
  static final Duration EVICTION_DELAY = Duration.ofSeconds(3);

  private static final int MAX_ERASURES = 1_000;

  /** After this time, a step begins no further transaction in one run. */
  private static final Duration STEP_BUDGET = Duration.ofMillis(400);

  private enum Step {
    MAILBOX,
    ANSWERS,
    PRINCIPAL
  }

  private record NextStep(Step step, long dueNanos) {}

  private final ErasureSteps steps;
  private final LongSupplier nanos;
  private final Map<PendingErasure, NextStep> next = new LinkedHashMap<>();

  /** The erasures that share the current scan of stored answers. Others wait for the next scan. */
  private List<PendingErasure> scanning = List.of();

  /** Is empty if the scan has reached the end of the stored answers. */
  private Optional<byte[]> position = Optional.empty();

  ErasureRunner(ErasureSteps steps, LongSupplier nanos) {
    this.steps = steps;
    this.nanos = nanos;
  }

  synchronized void run() {
    try {
      List<PendingErasure> unfinished = steps.oldest(MAX_ERASURES);
      next.keySet().retainAll(Set.copyOf(unfinished));
      unfinished.forEach(erasure -> next.putIfAbsent(erasure, afterEviction(Step.MAILBOX)));
      runEach(Step.MAILBOX, this::eraseMailbox);
      scan();
      runEach(Step.PRINCIPAL, this::erasePrincipal);
    } catch (RuntimeException failure) {
      // A failover may have lost the last batches.
      next.clear();
      scanning = List.of();
      throw failure;
    }
  }

  /** Gives the erasures one batch each in turn, so that a full or locked mailbox stops no other. */
  private void runEach(Step step, Function<PendingErasure, NextStep> batch) {
    long end = in(STEP_BUDGET);
    for (List<PendingErasure> due = due(step); !due.isEmpty() && !hasPassed(end); due = due(step)) {
      PendingErasure erasure = due.get(0);
      next.remove(erasure);
      try {
        next.computeIfAbsent(erasure, batch);
      } catch (RuntimeException failure) {
        // The next run finds this erasure again, and begins with its first step.
        FailureLog.failed("A step of an erasure", failure);
      }
    }
  }

  private NextStep eraseMailbox(PendingErasure erasure) {
    if (!steps.eraseMailbox(erasure)) {
      return atOnce(Step.MAILBOX);
    }
    return afterEviction(steps.hasMail(erasure) ? Step.MAILBOX : Step.ANSWERS);
  }

  private void scan() {
    if (scanning.isEmpty()) {
      scanning = due(Step.ANSWERS);
      position = Optional.of(new byte[0]);
    }
    long end = in(STEP_BUDGET);
    while (!scanning.isEmpty() && !hasPassed(end)) {
      if (position.isPresent()) {
        position = steps.eraseAnswers(scanning, position.get());
      } else if (steps.eraseDeadEvents(scanning)) {
        scanning.forEach(erasure -> next.replace(erasure, atOnce(Step.PRINCIPAL)));
        scanning = List.of();
      }
    }
  }

  /** Returns null if the erasure has finished. */
  private NextStep erasePrincipal(PendingErasure erasure) {
    if (steps.hasMail(erasure)) {
      return afterEviction(Step.MAILBOX);
    }
    return steps.erasePrincipal(erasure) ? null : atOnce(Step.PRINCIPAL);
  }

  private List<PendingErasure> due(Step step) {
    return next.entrySet().stream()
        .filter(each -> each.getValue().step() == step && hasPassed(each.getValue().dueNanos()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private NextStep atOnce(Step step) {
    return new NextStep(step, nanos.getAsLong());
  }

  private NextStep afterEviction(Step step) {
    return new NextStep(step, in(EVICTION_DELAY));
  }

  private long in(Duration time) {
    return nanos.getAsLong() + time.toNanos();
  }

  private boolean hasPassed(long time) {
    return nanos.getAsLong() - time >= 0;
  }
}

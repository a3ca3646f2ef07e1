package io.restante.adapter;

import io.restante.engine.prepared.CommitId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.time.Deadline;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Preserves the message order for an MDB with one slot. At its start, and after a failed commit,
 * the MDB must not receive while a {@linkplain io.restante.engine.prepared.PreparedCommit prepared
 * commit} pins an earlier message of its source. That message comes first if its commit is aborted.
 */
final class PinnedMessageBarrier {
  private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final Supplier<Set<CommitId>> pinning;
  private final UnaryOperator<Set<CommitId>> stillPrepared;
  private final AtomicBoolean isExpected = new AtomicBoolean(true);

  /**
   * @param pinning returns the commits that pin a message of the source
   */
  PinnedMessageBarrier(
      Supplier<Set<CommitId>> pinning, UnaryOperator<Set<CommitId>> stillPrepared) {
    this.pinning = pinning;
    this.stillPrepared = stillPrepared;
  }

  void expect() {
    isExpected.set(true);
  }

  /**
   * Waits for the commits that pin messages now. Later ones are those of other consumers.
   *
   * @throws RestanteException UNAVAILABLE if one stays. The bean then opens its source again
   */
  void await(BooleanSupplier isClosed) {
    if (!isExpected.getAndSet(false)) {
      return;
    }
    Deadline deadline = Deadline.in(WAIT_TIMEOUT);
    for (Set<CommitId> left = pinning.get();
        !left.isEmpty() && !isClosed.getAsBoolean();
        left = stillPrepared.apply(left)) {
      if (deadline.isOver()) {
        throw new RestanteException(
            ErrorCode.UNAVAILABLE,
            "The bean keeps its order, and waits for the commit %s. See GET /admin/commits."
                .formatted(left.iterator().next().text()));
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }
}

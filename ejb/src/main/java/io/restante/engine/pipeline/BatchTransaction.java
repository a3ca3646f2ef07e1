package io.restante.engine.pipeline;

import java.util.List;

/**
 * Runs a batch of requests in one new transaction. The implementation is a method of a session bean
 * with {@code REQUIRES_NEW}. So the transaction is committed when {@link #run} returns to the
 * pipeline, and rolled back when it throws an exception.
 *
 * <p>Each request has its own decision. A refused request does not affect the others. An exception
 * is a technical failure of the whole batch.
 */
@FunctionalInterface
public interface BatchTransaction<Q, R> {
  /**
   * Runs the requests.
   *
   * @param attempt the implementation must call {@link Attempt#committing} after its last statement
   * @return a decision for each request, in the same order
   */
  List<RequestDecision<R>> run(List<Q> requests, Attempt attempt);

  /** One run of a batch. */
  final class Attempt {
    private final boolean waiting;
    private final boolean first;
    private boolean committing;

    Attempt(boolean waiting, boolean first) {
      this.waiting = waiting;
      this.first = first;
    }

    /**
     * Returns true if the run waits for rows that another transaction has locked. If false,
     * requests that need such rows are {@link RequestDecision#contended}.
     */
    public boolean waitsForLocks() {
      return waiting;
    }

    /**
     * Returns true if this is the first run of the batch. It may insert rows without a check that
     * they are new, because the batch is repeated if one is not.
     */
    public boolean isFirst() {
      return first;
    }

    /** Records that all statements have succeeded. A failure after this is one of the commit. */
    public void committing() {
      committing = true;
    }

    boolean isCommitting() {
      return committing;
    }
  }
}

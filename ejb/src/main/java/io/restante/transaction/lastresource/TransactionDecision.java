package io.restante.transaction.lastresource;

import io.restante.engine.prepared.PreparedCommit;
import io.restante.transaction.lastresource.table.DecidingTransaction;
import io.restante.transaction.lastresource.table.DecisionLookup;
import io.restante.transaction.lastresource.table.OnePhaseCheck;

/**
 * The decision row of one transaction, from its insert to the report about the commit. The
 * transaction's messages and its reservations in the inbox share it.
 */
public final class TransactionDecision {
  private final PreparedCommit commit;
  private final DecidingTransaction transaction;
  private final OnePhaseCheck check;

  /**
   * @param check null without XA
   */
  TransactionDecision(PreparedCommit commit, DecidingTransaction transaction, OnePhaseCheck check) {
    this.commit = commit;
    this.transaction = transaction;
    this.check = check;
  }

  public PreparedCommit commit() {
    return commit;
  }

  public DecisionLookup lookup() {
    return transaction.decisions();
  }

  /** Inserts the row in the thread's transaction. {@link #watchCommit} must follow. */
  public void insert() {
    transaction.record(commit.id());
  }

  /**
   * Lets the server report the true outcome of the commit.
   *
   * @param isActive whether the transaction can still commit. After a timeout, the insert may have
   *     been committed by itself, so nothing may be prepared
   */
  public void watchCommit(boolean isActive) {
    if (!isActive) {
      throw new IllegalStateException("The transaction has timed out, or is marked for rollback.");
    }
    if (check != null) {
      check.install(() -> lookup().probe(commit));
    }
  }

  /** Ends the watch, and judges the status that the server has reported. */
  public DecidingTransaction.CommitReport end(boolean isReportedAsCommitted) {
    if (check != null) {
      check.remove();
    }
    return transaction.report(isReportedAsCommitted);
  }
}

package io.restante.transaction.lastresource.table;

import io.restante.engine.prepared.PreparedCommit;
import java.util.concurrent.CompletableFuture;

/**
 * Looks up in the {@link DecisionTable} whether the application's transaction of a {@link
 * PreparedCommit} has committed. A returned future yields true for a commit, and fails if the
 * outcome stays in doubt.
 */
public interface DecisionLookup {
  /**
   * Returns the decision about a commit. If it has none yet, and cannot have lost one, aborts it.
   */
  CompletableFuture<Boolean> probe(PreparedCommit commit);

  /** Does the same for a commit that has probably succeeded, with one statement for many. */
  default CompletableFuture<Boolean> read(PreparedCommit commit) {
    return probe(commit);
  }

  /**
   * Returns the decision about a commit of this node, in the cheapest way that its report allows.
   */
  default CompletableFuture<Boolean> resolve(
      PreparedCommit commit, DecidingTransaction.CommitReport report) {
    if (report.isCertain()) {
      return CompletableFuture.completedFuture(true);
    }
    return report.isCommitted() && report.failure() == null ? read(commit) : probe(commit);
  }
}

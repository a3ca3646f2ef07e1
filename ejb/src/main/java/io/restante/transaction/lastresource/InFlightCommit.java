package io.restante.transaction.lastresource;

import io.restante.engine.command.prepared.CommitOutcome;
import io.restante.engine.command.prepared.PreparedParts;
import io.restante.engine.prepared.PreparedCommit;
import io.restante.platform.database.DatabaseErrors;
import io.restante.transaction.lastresource.table.DecidingTransaction;
import io.restante.transaction.lastresource.table.DecisionFailure;
import io.restante.transaction.lastresource.table.DecisionLookup;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jboss.logging.Logger;

/**
 * Drives one commit through the logging last resource protocol, on the node of its transaction.
 *
 * <ol>
 *   <li>The transaction inserts its decision. A crash from here on rolls it back.
 *   <li>A batch prepares the commit. A crash from here on leaves it to the {@link CommitRecovery}.
 *   <li>The transaction commits or not. Only its row tells which, unless the report is certain.
 *   <li>A batch finishes or aborts the commit: see {@link CommitFinisher}.
 * </ol>
 *
 * <p>No method waits. After a timeout, the report can come before the end of the preparation.
 */
public final class InFlightCommit {
  /** The attempt counts, because the message would otherwise come again without end. */
  public static final CommitOutcome SILENT_ROLLBACK =
      new CommitOutcome(CommitOutcome.Kind.NACK, DecidingTransaction.CONTINUED_AFTER_ROLLBACK);

  /**
   * The end of a transaction whose messages make their connection fail: see {@link
   * DatabaseOutages}.
   */
  public static final CommitOutcome REPEATED_LOSS =
      new CommitOutcome(
          CommitOutcome.Kind.NACK,
          "The message has lost its database connection again, although a new connection works. Its transaction may exceed a time limit of the database.");

  private static final Logger LOG = Logger.getLogger("io.restante.decision.OpenCommit");

  private final PreparedCommit commit;
  private final CompletableFuture<PreparedParts> prepared;
  private final CompletableFuture<DecidingTransaction.CommitReport> report =
      new CompletableFuture<>();
  private final CompletableFuture<CommitOutcome> decision;
  private final CompletableFuture<Void> end;
  private volatile boolean isAbandoned;
  private volatile CommitOutcome afterOutage = CommitOutcome.RELEASE;

  InFlightCommit(
      PreparedCommit commit,
      CompletableFuture<PreparedParts> prepared,
      DecisionLookup decisions,
      CommitFinisher finisher,
      PreparedCommits.Writer writer) {
    this.commit = commit;
    this.prepared = prepared;
    decision =
        prepared.thenCompose(parts -> report).thenCompose(reported -> decide(reported, decisions));
    end = decision.thenCompose(ending -> finisher.add(prepared.join(), ending, writer));
  }

  public CompletionStage<PreparedParts> prepared() {
    return prepared;
  }

  /** Notes that the transaction rolls back, because the preparation did not end in time. */
  public void abandon() {
    isAbandoned = true;
  }

  /**
   * Lets a lost connection count as an attempt, if the probe gets an answer. Precedes the report.
   */
  public void countLoss() {
    afterOutage = REPEATED_LOSS;
  }

  /** Notes the end of the transaction. */
  public void report(DecidingTransaction.CommitReport reported) {
    report.complete(reported);
  }

  /** Returns a stage that fails if the commit was not prepared, or is in doubt. */
  public CompletionStage<CommitOutcome> decision() {
    return decision;
  }

  /** Returns a stage that fails if this node does not end the commit here. */
  public CompletionStage<Void> end() {
    return end;
  }

  PreparedCommit commit() {
    return commit;
  }

  CompletionStage<DecidingTransaction.CommitReport> reported() {
    return report;
  }

  private CompletableFuture<CommitOutcome> decide(
      DecidingTransaction.CommitReport reported, DecisionLookup decisions) {
    if (isAbandoned) {
      return CompletableFuture.completedFuture(CommitOutcome.RELEASE);
    }
    return decisions
        .resolve(commit, reported)
        .thenApply(isCommitted -> ending(reported, isCommitted));
  }

  private CommitOutcome ending(DecidingTransaction.CommitReport reported, boolean isCommitted) {
    if (isCommitted != reported.isCommitted()) {
      LOG.warnf(
          "The transaction with the commit %s on %s is %s, although the server has reported the opposite. Its messages follow its rows.",
          commit.id().text(), commit.datasource(), isCommitted ? "committed" : "rolled back");
    }
    if (isCommitted) {
      return CommitOutcome.FINISH;
    }
    Throwable failure = reported.failure();
    if (failure == null && reported.isCommitted() && reported.mayBeAborted()) {
      return SILENT_ROLLBACK;
    }
    if (failure == null) {
      return reported.isCommitted()
          ? CommitOutcome.RELEASE
          : new CommitOutcome(
              CommitOutcome.Kind.NACK, "The transaction was rolled back just before its commit.");
    }
    return DecisionFailure.isOutage(failure)
        ? afterOutage
        : new CommitOutcome(
            CommitOutcome.Kind.NACK,
            DatabaseErrors.rootCause(failure).map(Object::toString).orElseGet(failure::toString));
  }
}

package io.restante.transaction.lastresource;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.engine.command.prepared.CommitOutcome;
import io.restante.engine.command.prepared.EndCommitCommand;
import io.restante.engine.command.prepared.PreparedParts;
import io.restante.engine.prepared.CommitId;
import io.restante.engine.prepared.PreparedCommit;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.platform.config.MemoryBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** When the commits of an MDB are finished, while the next MDB of its chain waits for them. */
class CommitFinisherTest implements CommitBatches {
  private static final ResourceId SOURCE = ResourceKind.QUEUE.resource(1);
  private static final ResourceId TARGET = ResourceKind.QUEUE.resource(2);
  private final CommitFinisher finisher =
      new CommitFinisher(this, new MemoryBudget(Long.MAX_VALUE));
  private final CompletableFuture<Void> batchEnd = new CompletableFuture<>();
  private final List<Runnable> timers = new ArrayList<>();
  private int transactions;
  private boolean isSourceBlocked;

  @Test
  void singleMessageDoesNotWait() {
    batchEnd.complete(null);

    assertThat(commit(1, CommitOutcome.FINISH)).isDone();
    assertThat(timers).isEmpty();
  }

  @Test
  void batchIsFinishedInOneTransactionAtItsEnd() {
    List<CompletableFuture<Void>> ends =
        List.of(commit(1, CommitOutcome.FINISH), commit(2, CommitOutcome.FINISH));
    assertThat(ends).noneMatch(CompletableFuture::isDone);

    batchEnd.complete(null);

    assertThat(ends).allMatch(CompletableFuture::isDone);
    assertThat(transactions).isOne();
  }

  @Test
  void timerFinishesABatchThatNeverEnds() {
    CompletableFuture<Void> end = commit(1, CommitOutcome.FINISH);

    timers.forEach(Runnable::run);

    assertThat(end).isDone();
  }

  @Test
  void consumerThatNeedsTheAcknowledgementDoesNotWaitForTheBatch() {
    isSourceBlocked = true;

    assertThat(commit(1, CommitOutcome.FINISH)).isDone();
  }

  @Test
  void abortDoesNotWaitForTheBatch() {
    assertThat(commit(1, CommitOutcome.RELEASE)).isDone();
  }

  private CompletableFuture<Void> commit(long number, CommitOutcome outcome) {
    return finisher.add(
        new PreparedParts(new CommitId(0, number), List.of(SOURCE, TARGET), List.of(), 2, number),
        outcome,
        new PreparedCommits.Writer("slot", false, batchEnd));
  }

  @Override
  public CompletableFuture<EndCommitCommand.Result> end(EndCommitCommand command) {
    return CompletableFuture.completedFuture(new EndCommitCommand.Result(true, null, 0));
  }

  @Override
  public boolean endReservations(CommitId id, boolean finishes) {
    return false;
  }

  @Override
  public void withNextCommand(ResourceId resource, Duration latest, Runnable task) {
    transactions++;
    task.run();
  }

  @Override
  public void later(Duration delay, Runnable task) {
    timers.add(task);
  }

  @Override
  public boolean isAwaited(ResourceId resource) {
    return resource.equals(TARGET);
  }

  @Override
  public boolean isBlocked(ResourceId resource) {
    return isSourceBlocked;
  }

  @Override
  public List<PreparedCommit> commits(Instant from) {
    return List.of();
  }

  @Override
  public Optional<PreparedParts> parts(CommitId id) {
    return Optional.empty();
  }
}

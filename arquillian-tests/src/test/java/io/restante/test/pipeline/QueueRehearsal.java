package io.restante.test.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.HeldMoment;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * One undisturbed transaction of a queue. It shows the steps at which the same transaction of other
 * queues is interrupted, and the rows that these queues must have in the end.
 */
public final class QueueRehearsal {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  private final OwnServer own;
  private final TestDomain domain;
  private final QueueTransaction deed;
  private final TransactionSteps steps;
  private final QueueRound rehearsal;
  private final List<String> all;
  private final List<String> done;
  private final List<String> left;

  /** Runs the transaction. Removes all rules of the server. */
  QueueRehearsal(OwnServer own, Path directory, QueueTransaction deed) throws SQLException {
    this.own = own;
    this.deed = deed;
    domain = TestDomain.newDomain(own.admin(0));
    steps = new TransactionSteps(directory);
    rehearsal = new QueueRound(own, domain, deed);
    steps.watch(deed.transaction());
    rehearsal.requireDone(rehearsal.send().map(CompletableFuture::join).toList(), i -> false);
    await().atMost(LIMIT).until(() -> steps.seen().contains(TransactionSteps.COMMITTED));
    all = steps.seen();
    steps.end();
    done = rehearsal.remains().now();
    left = rehearsal.remains().ofQueue();
    assertThat(all)
        .endsWith(TransactionSteps.COMMIT, TransactionSteps.COMMITTED)
        .hasSizeGreaterThan(5);
  }

  /** Rehearses a batch with all commands of producers and consumers. */
  public static QueueRehearsal ofBatch(OwnServer own, Path directory) throws SQLException {
    return new QueueRehearsal(own, directory, QueueTransaction.BATCH);
  }

  public HeldMoment beforeCommit() {
    return new Held(all.size() - 1);
  }

  public HeldMoment afterCommit() {
    return new Held(all.size());
  }

  /** Fails if the interruptions have changed the queue of the rehearsal. */
  public void requireOwnQueueUnchanged() throws SQLException {
    assertThat(rehearsal.remains().ofQueue()).as("first queue after the kills").isEqualTo(left);
  }

  /** Closes the connection to the database at each statement, and repeats the requests. */
  void disconnectAtEachStatement() throws SQLException {
    for (int step = 1; step < all.size() - 1; step++) {
      disconnectAt(all.subList(0, step));
    }
  }

  /** The node may repeat the transaction by itself, so each request succeeds or can be retried. */
  private void disconnectAt(List<String> until) throws SQLException {
    QueueRound round = new QueueRound(own, domain, deed);
    List<String> before = round.remains().now();
    steps.disconnectAt(deed.transaction(), until.size());
    List<Reply> replies = round.send().map(CompletableFuture::join).toList();
    await().atMost(LIMIT).until(() -> steps.seen().size() >= until.size());
    assertThat(steps.seen().subList(0, until.size())).isEqualTo(until);
    steps.end();
    own.node(0).awaitReady();

    List<Reply> refused = replies.stream().filter(reply -> reply.status() >= 300).toList();
    assertThat(refused).allMatch(reply -> reply.json().path("retryable").asBoolean());
    if (refused.size() == replies.size()) {
      assertThat(round.remains().now()).as("rows after a cut at %s", until).isEqualTo(before);
    }
    round.requireDone(round.repeat(), i -> replies.get(i).status() < 300);
    assertThat(round.remains().now())
        .as("rows after a cut at %s and a retry", until)
        .isEqualTo(done);
  }

  /** The transaction of another queue, which waits at a step. */
  private final class Held implements HeldMoment {
    private final List<String> until;
    private QueueRound round;
    private List<String> before;
    private List<CompletableFuture<Reply>> sent;

    /**
     * @param step counted from 1
     */
    Held(int step) {
      until = all.subList(0, step);
    }

    @Override
    public void reach() throws SQLException {
      round = new QueueRound(own, domain, deed);
      before = round.remains().now();
      steps.holdAt(deed.transaction(), until.size());
      sent = round.send().toList();
      await().atMost(LIMIT).until(() -> steps.seen().size() >= until.size());
    }

    @Override
    public void whileDown() {
      assertThat(steps.seen()).as("steps until the kill").isEqualTo(until);
      if (!deed.isAfterTheAnswer()) {
        assertThat(sent).allSatisfy(QueueRehearsal::assertUnanswered);
      }
    }

    @Override
    public void verify() throws SQLException {
      boolean committed = until.size() == all.size();
      boolean asked = committed || deed.isAfterTheAnswer();
      if (!(asked && deed.isFinishedInBackground()) && !(committed && deed.isAnswerStoredLater())) {
        assertThat(round.remains().now())
            .as("rows after a kill at %s", until)
            .isEqualTo(committed ? done : before);
      }
      round.requireDone(round.repeat(), i -> asked && !deed.isAnswerStoredLater());
      assertThat(round.remains().now())
          .as("rows after a kill at %s and a retry", until)
          .isEqualTo(done);
    }
  }

  private static void assertUnanswered(CompletableFuture<Reply> reply) {
    assertThat(reply)
        .failsWithin(LIMIT)
        .withThrowableThat()
        .withRootCauseInstanceOf(IOException.class);
  }
}

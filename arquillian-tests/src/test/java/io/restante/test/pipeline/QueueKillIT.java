package io.restante.test.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.FaultServer;
import io.restante.test.harness.OnFaultServer;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.harness.Soak;
import io.restante.test.pipeline.QueueTransaction.Request;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A server that is killed while it writes to a queue. The whole transaction is stored or nothing,
 * and a client that repeats its request gets the outcome. The server is killed before and after the
 * commit of a batch. With {@code -Psoak}, it is killed at every statement of every kind of
 * transaction.
 */
@OnFaultServer
class QueueKillIT {

  private static final Duration LIMIT = Duration.ofMinutes(1);

  @TempDir private static Path directory;

  private static TransactionSteps steps;
  private static OwnServer own;
  private static TestDomain domain;

  @BeforeAll
  static void makeDomain() {
    own = FaultServer.running();
    steps = new TransactionSteps(directory);
    domain = TestDomain.newDomain(own.admin(0));
  }

  static Stream<QueueTransaction> deeds() {
    return Soak.ON ? Stream.of(QueueTransaction.values()) : Stream.of(QueueTransaction.BATCH);
  }

  @ParameterizedTest
  @MethodSource("deeds")
  void transactionIsStoredCompletelyOrNotAtAllAfterAKill(QueueTransaction deed)
      throws SQLException {
    Round rehearsal = new Round(deed);
    steps.watch(deed.transaction());
    rehearsal.requireDone(rehearsal.send().map(CompletableFuture::join).toList(), false);
    await().atMost(LIMIT).until(() -> steps.seen().contains(TransactionSteps.COMMITTED));
    List<String> all = steps.seen();
    steps.end();
    List<String> done = rehearsal.remains.now();
    List<String> left = rehearsal.remains.ofQueue();

    assertThat(all)
        .contains(TransactionSteps.COMMIT)
        .endsWith(TransactionSteps.COMMITTED)
        .hasSizeGreaterThan(5);
    for (int step : kills(all)) {
      kill(deed, all.subList(0, step), step == all.size(), done);
    }
    assertThat(rehearsal.remains.ofQueue()).as("first queue after the kills").isEqualTo(left);
  }

  /** Returns the steps at which the server is killed, counted from 1. */
  private static List<Integer> kills(List<String> all) {
    return Soak.ON
        ? Soak.kills(IntStream.rangeClosed(1, all.size()).boxed().toList())
        : List.of(all.indexOf(TransactionSteps.COMMIT) + 1, all.size());
  }

  /**
   * Kills the server at a step, starts it again, and repeats the requests.
   *
   * @param until the steps up to this one
   * @param committed whether the transaction is committed before the kill
   * @param done the rows after a successful transaction
   */
  private static void kill(
      QueueTransaction deed, List<String> until, boolean committed, List<String> done)
      throws SQLException {
    Round round = new Round(deed);
    List<String> before = round.remains.now();
    steps.killAt(deed.transaction(), until.size());
    List<CompletableFuture<Reply>> sent = round.send().toList();
    await().atMost(LIMIT).until(() -> !own.node(0).isRunning());
    assertThat(steps.seen()).as("steps until the kill").isEqualTo(until);
    if (!deed.isAfterTheAnswer()) {
      assertThat(sent).allSatisfy(QueueKillIT::assertUnanswered);
    }

    own.node(0).start().awaitReady();
    boolean asked = committed || deed.isAfterTheAnswer();
    if (!(asked && deed.isFinishedInBackground()) && !(committed && deed.isAnswerStoredLater())) {
      assertThat(round.remains.now())
          .as("rows after a kill at %s", until)
          .isEqualTo(committed ? done : before);
    }
    round.requireDone(round.repeat(), asked && !deed.isAnswerStoredLater());
    assertThat(round.remains.now())
        .as("rows after a kill at %s and a retry", until)
        .isEqualTo(done);
  }

  private static void assertUnanswered(CompletableFuture<Reply> reply) {
    assertThat(reply)
        .failsWithin(LIMIT)
        .withThrowableThat()
        .withRootCauseInstanceOf(IOException.class);
  }

  /** The requests of one kind of transaction, for a queue of their own. */
  private static final class Round {
    private final QueueTransaction deed;
    private final RestQueue queue;
    private final QueueSnapshot remains;
    private final List<Request> requests;
    private final List<RestClient> callers = new ArrayList<>();

    Round(QueueTransaction deed) throws SQLException {
      QueueStock stock = QueueStock.in(domain);
      this.deed = deed;
      this.queue = stock.queue();
      this.requests = deed.requests(stock);
      for (Request request : requests) {
        RestClient caller = queue.caller();
        callers.add(request.keyed() ? caller.withKey(TestDomain.unique("key")) : caller);
      }
      this.remains = new QueueSnapshot(own, queue);
    }

    /** Sends the requests, in one batch if there are several. */
    Stream<CompletableFuture<Reply>> send() {
      List<Supplier<CompletableFuture<Reply>>> calls =
          IntStream.range(0, requests.size()).mapToObj(this::call).toList();
      return requests.size() == 1
          ? Stream.of(calls.get(0).get())
          : Gathering.at(own, queue).sendAsync(calls).gathered().stream();
    }

    /** Sends the requests again, one after the other. */
    List<Reply> repeat() {
      return IntStream.range(0, requests.size()).mapToObj(i -> call(i).get().join()).toList();
    }

    /**
     * Requires the expected answers and states.
     *
     * @param before whether the requests were carried out before, so that their answers are
     *     repeated
     */
    void requireDone(List<Reply> replies, boolean before) {
      for (int i = 0; i < requests.size(); i++) {
        Request request = requests.get(i);
        Reply reply = replies.get(i).expect(request.status());
        assertThat(reply.text()).contains(request.outcome());
        if (request.keyed()) {
          assertThat(reply.header("Idempotency-Replayed").isPresent())
              .as("%s is a replay", reply)
              .isEqualTo(before);
        }
      }
      if (deed.isFinishedInBackground()) {
        await().atMost(LIMIT).until(this::isDone);
      }
      deed.states().forEach((id, state) -> assertThat(queue.state(id)).as(id).isEqualTo(state));
    }

    private boolean isDone() {
      return deed.states().entrySet().stream()
          .allMatch(state -> queue.state(state.getKey()).equals(state.getValue()));
    }

    private Supplier<CompletableFuture<Reply>> call(int i) {
      Request request = requests.get(i);
      return () ->
          callers.get(i).sendAsync(request.method(), queue.path() + request.path(), request.body());
    }
  }
}

package io.restante.test.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Reply;
import io.restante.test.harness.RestClient;
import io.restante.test.pipeline.QueueTransaction.Request;
import io.restante.test.queue.RestQueue;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The requests of one kind of transaction, for a queue of their own. */
final class QueueRound {
  private final OwnServer own;
  private final QueueTransaction deed;
  private final RestQueue queue;
  private final QueueSnapshot remains;
  private final List<Request> requests;
  private final List<RestClient> callers = new ArrayList<>();

  QueueRound(OwnServer own, TestDomain domain, QueueTransaction deed) throws SQLException {
    this.own = own;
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

  QueueSnapshot remains() {
    return remains;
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
   * @param replayed for the index of a request, whether its answer was stored before
   */
  void requireDone(List<Reply> replies, IntPredicate replayed) {
    for (int i = 0; i < requests.size(); i++) {
      Request request = requests.get(i);
      Reply reply = replies.get(i).expect(request.status());
      assertThat(reply.text()).contains(request.outcome());
      if (request.keyed()) {
        assertThat(reply.header("Idempotency-Replayed").isPresent())
            .as("%s is a replay", reply)
            .isEqualTo(replayed.test(i));
      }
    }
    if (deed.isFinishedInBackground()) {
      await().atMost(Duration.ofMinutes(1)).until(this::isDone);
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

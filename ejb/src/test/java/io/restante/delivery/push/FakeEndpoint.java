package io.restante.delivery.push;

import io.restante.delivery.push.outcome.CallResult;
import io.restante.platform.http.CheckedAddressClient;
import io.restante.platform.http.HttpFailure;
import io.restante.platform.time.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** All endpoints of a test, without a network. A call is in flight until the test answers it. */
final class FakeEndpoint extends PushClient {
  private final BlockingTasks threads;
  private final List<Call> calls = new ArrayList<>();
  private Consumer<Call> handler = call -> {};

  /** A call that has reached an endpoint. */
  record Call(
      String url,
      String messageId,
      String id,
      CompletableFuture<CheckedAddressClient.Result> result) {
    void answer(int status) {
      answer(status, null);
    }

    void answer(int status, Duration retryAfter) {
      result.complete(new CheckedAddressClient.Result(status, retryAfter, null));
    }

    void fail(HttpFailure failure) {
      result.complete(new CheckedAddressClient.Result(0, null, failure));
    }
  }

  FakeEndpoint(BlockingTasks threads) {
    this.threads = threads;
  }

  /** Passes each later call to a handler, which may answer it at once. */
  void handling(Consumer<Call> next) {
    handler = next;
  }

  /** Answers the calls in flight, and each later one. */
  void answering(int status) {
    handling(call -> call.answer(status));
    inFlight().forEach(handler);
  }

  /** Keeps each later call in flight. */
  void holding() {
    handling(call -> {});
  }

  List<Call> calls() {
    return calls;
  }

  List<Call> inFlight() {
    return calls.stream().filter(call -> !call.result().isDone()).toList();
  }

  /** Returns the call in flight for a message. */
  Call callOf(String messageId) {
    return inFlight().stream()
        .filter(call -> call.messageId().equals(messageId))
        .findFirst()
        .orElseThrow(() -> new AssertionError("No call is in flight for " + messageId + "."));
  }

  @Override
  void count(CallResult result) {}

  @Override
  CallResult call(PushCall request, Deadline deadline) {
    Call call =
        new Call(
            request.target().url().text(), request.message().id(), request.id(), threads.future());
    calls.add(call);
    handler.accept(call);
    return CallResult.of(call.result().join());
  }
}

package io.restante.engine.notification;

import io.restante.engine.resource.ResourceId;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Runs the reads of one event stream. It goes on listening while the stream writes a page, so an
 * arrival costs one read. The stream asks for one page at a time.
 */
public final class StreamReader<T> {
  private final Source<T> source;
  private final LongPollRunner runner;

  /** The wait that began with the last read. Null if the next page needs a read at once. */
  private volatile Wait wait;

  /** The reads of a stream. */
  public interface Source<T> extends LongPollRunner.Poll<T> {
    /** Returns the result of a read that finds nothing. */
    T nothing();

    /** Returns true if the last read has left something for the next one. */
    boolean hasMore();
  }

  private record Wait(LongPoll time, CompletionStage<Boolean> end) {}

  public StreamReader(Source<T> source, LongPollRunner runner) {
    this.source = source;
    this.runner = runner;
  }

  /**
   * Returns the next page. After a notification or a long wait, it may be empty.
   *
   * @param pollInterval see {@link ArrivalNotifier#idleWait}
   */
  public CompletionStage<T> next(Duration pollInterval, WaitingClient client) {
    if (wait != null) {
      return afterWait(pollInterval, client);
    }
    return read(pollInterval, client, false)
        .thenCompose(
            attempt ->
                attempt.found() || wait == null
                    ? CompletableFuture.completedStage(attempt.result())
                    : afterWait(pollInterval, client));
  }

  private CompletionStage<T> afterWait(Duration pollInterval, WaitingClient client) {
    Wait last = wait;
    wait = null;
    return last.time()
        .repeatIfNotified(
            last.end(),
            LongPollRunner.withToken(last.time(), source::resource),
            () ->
                last.time().isAbandoned()
                    ? CompletableFuture.completedStage(source.nothing())
                    : read(pollInterval, client, true).thenApply(LongPollRunner.Attempt::result),
            source::nothing);
  }

  /**
   * Reads, and begins the next wait. If a notified read finds nothing, another read follows,
   * because a commit may become visible just after its notification.
   */
  private CompletionStage<LongPollRunner.Attempt<T>> read(
      Duration pollInterval, WaitingClient client, boolean isNotified) {
    LongPoll time = runner.beginIdleWait(pollInterval, client);
    ResourceId resource = source.resource();
    ArrivalNotifier.Waiter waiter = runner.listen(source, resource, time);
    return CompletableFuture.completedStage(resource)
        .thenCompose(same -> LongPollRunner.read(source, resource, client))
        .whenComplete(
            (attempt, failure) -> {
              if (failure != null
                  || source.hasMore()
                  || (isNotified && !attempt.found())
                  || !time.waits()) {
                waiter.leave();
              } else {
                wait = new Wait(time, waiter.await(attempt.sequence(), time.left()));
              }
            });
  }
}

package io.restante.test.durability;

import static org.awaitility.Awaitility.await;

import io.restante.test.harness.Reply;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** A client that repeats a request until the server has decided it. */
final class RetryingCaller {

  /** Longer than any restart takes on a busy machine. */
  private static final Duration TIMEOUT = Duration.ofMinutes(4);

  private static final Duration PAUSE = Duration.ofMillis(200);

  private final Observations observations;

  RetryingCaller(Observations observations) {
    this.observations = observations;
  }

  /**
   * The decision of the server about a request.
   *
   * @param attempts how often the request was sent. It is repeated after a broken connection or a
   *     temporary refusal
   */
  record Decision(Reply reply, int attempts) {

    /** Returns true if an earlier attempt may have succeeded without an answer. */
    boolean isOfRetry() {
      return attempts > 1;
    }
  }

  Decision untilDecided(Supplier<Reply> request) {
    AtomicInteger attempts = new AtomicInteger();
    Optional<Reply> reply =
        await()
            .pollInSameThread()
            .pollDelay(Duration.ZERO)
            .pollInterval(PAUSE)
            .atMost(TIMEOUT)
            .until(() -> attempt(request, attempts), Optional::isPresent);
    return new Decision(reply.orElseThrow(), attempts.get());
  }

  private Optional<Reply> attempt(Supplier<Reply> request, AtomicInteger attempts) {
    attempts.incrementAndGet();
    boolean away = observations.isServerAway();
    try {
      Reply reply = request.get();
      boolean undecided = observations.isUndecided(reply, away || observations.isServerAway());
      return undecided ? Optional.empty() : Optional.of(reply);
    } catch (UncheckedIOException e) {
      observations.broken(e, away || observations.isServerAway());
      return Optional.empty();
    }
  }
}

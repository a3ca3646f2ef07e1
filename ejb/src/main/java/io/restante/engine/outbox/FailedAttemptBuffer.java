package io.restante.engine.outbox;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.database.DatabaseErrors;
import io.restante.platform.database.FailureLog;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.keys.MissingKeyException;
import io.restante.platform.list.ListChunks;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Buffers the failed attempts of outbox events, until the dispatcher records them together. They
 * stay here while the database accepts no writes. If the node dies before this, or the buffer is
 * full, the events are published again after two minutes.
 */
@ApplicationScoped
public class FailedAttemptBuffer {
  private static final int MAX_FAILURES = 10_000;
  private static final Duration OVERLOAD_PAUSE = Duration.ofSeconds(1);

  private final Map<Long, AttemptResult> results = new ConcurrentHashMap<>();

  @Inject private OutboxService events;
  @Inject private OutboxDispatch dispatch;
  @Inject private TransactionRetry retry;

  /**
   * Ends an attempt that has thrown. Does not block. The attempt does not count if this node lacks
   * an encryption key, or has had no room for the work.
   */
  public void add(long eventId, Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    add(resultOf(eventId, cause));
  }

  /** Ends an attempt that has had no effect. Does not block. */
  public void add(AttemptResult result) {
    if (results.size() < MAX_FAILURES) {
      results.put(result.eventId(), result);
    }
    dispatch.publishSoon();
  }

  private static AttemptResult resultOf(long eventId, Throwable cause) {
    if (cause instanceof MissingKeyException) {
      return AttemptResult.returned(eventId);
    }
    if (cause instanceof RestanteException refusal) {
      return refusal.code() == ErrorCode.OVERLOADED
          ? AttemptResult.held(eventId, OVERLOAD_PAUSE)
          : AttemptResult.aborted(eventId, refusal.code().name());
    }
    FailureLog.failed("Carrying out an outbox event", cause);
    return AttemptResult.aborted(eventId, ErrorCode.INTERNAL.name());
  }

  /** Records the failed attempts. Throws the error of the database if it accepts no writes. */
  void write() {
    ListChunks.of(List.copyOf(results.values()), BoundedSweep.BATCH_SIZE).forEach(this::write);
  }

  /** A result that fails by itself is left to the reconciler, so that it stops no other event. */
  private void write(List<AttemptResult> batch) {
    try {
      retry.run(() -> events.finish(batch));
    } catch (RuntimeException failure) {
      if (DatabaseErrors.isOfWholeDatabase(failure)) {
        throw failure;
      }
      FailureLog.failed("A consumer of outbox events", failure);
      if (batch.size() > 1) {
        batch.forEach(result -> write(List.of(result)));
      }
    }
    batch.forEach(result -> results.remove(result.eventId(), result));
  }
}

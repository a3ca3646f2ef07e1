package io.restante.engine.idempotency;

import io.restante.error.RestanteException;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.flush.FlushBarrier;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the writes of administrators, which are too rare for a pipeline. Each write and its stored
 * answer share a transaction. A refusal that a retry must get again is stored in another one.
 */
@ApplicationScoped
public class IdempotentWriteRunner {
  @Inject private IdempotentTransaction transaction;
  @Inject private TransactionRetry retry;
  @Inject private FlushBarrier barrier;

  /**
   * Runs a write, unless it has a stored answer.
   *
   * @param refusals renders a refusal that is stored
   * @param work makes the changes and renders the answer. It is repeated if its transaction is
   *     rolled back
   */
  public WriteAnswer<StoredAnswer> run(
      IdempotentWrite write,
      WriteAnswer.Renderer<RestanteException> refusals,
      Supplier<StoredAnswer> work) {
    try {
      return attempt(write, work);
    } catch (RestanteException refusal) {
      if (write.key().isEmpty() || !refusal.code().decided()) {
        throw refusal;
      }
      return attempt(write, () -> refusals.render(refusal));
    }
  }

  /**
   * Runs a write that is too long for one transaction, unless it has a stored answer. If two
   * requests with the same key run at the same time, both do the work, and both get the answer of
   * the one that ends first.
   *
   * @param batches does the work in its own transactions. It must be harmless to repeat
   * @param renderer renders the answer, in the transaction that stores it
   */
  public <T> WriteAnswer<StoredAnswer> runInBatches(
      IdempotentWrite write, Supplier<T> batches, Function<T, StoredAnswer> renderer) {
    Optional<StoredAnswer> earlier =
        write.key().flatMap(key -> retry.call(() -> transaction.find(key)));
    if (earlier.isPresent()) {
      return WriteAnswer.replayed(earlier.get());
    }
    return TransactionRetry.inSeveralCommits(
        () -> {
          T result = batches.get();
          return attempt(write, () -> renderer.apply(result));
        });
  }

  private WriteAnswer<StoredAnswer> attempt(IdempotentWrite write, Supplier<StoredAnswer> work) {
    return barrier.write(() -> retry.call(() -> transaction.run(write, work)));
  }
}

package io.restante.engine.idempotency;

import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs a write and stores its answer in the same transaction. */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class IdempotentTransaction {
  @Inject private IdempotencyStore store;

  /**
   * Returns the stored answer of an earlier run. If there is none, runs the work and stores its
   * answer.
   */
  public WriteAnswer<StoredAnswer> run(IdempotentWrite write, Supplier<StoredAnswer> work) {
    if (write.key().isEmpty()) {
      return WriteAnswer.fresh(null, work.get());
    }
    IdempotencyKey key = write.key().get();
    IdempotencyStore.KeptAnswers kept = store.find(List.of(key));
    Optional<StoredAnswer> earlier = kept.replay(key);
    if (earlier.isPresent()) {
      return WriteAnswer.replayed(earlier.get());
    }
    StoredAnswer answer = work.get();
    kept.add(key, answer, write.encrypted(), write.resource());
    kept.store();
    return WriteAnswer.fresh(null, answer);
  }

  /** Returns the stored answer, if there is one. */
  public Optional<StoredAnswer> find(IdempotencyKey key) {
    return store.find(List.of(key)).replay(key);
  }

  /** Deletes up to {@code limit} expired answers. Returns how many. */
  public int prune(int limit) {
    return store.prune(limit);
  }
}

package io.restante.engine.idempotency;

import io.restante.platform.flush.FlushMarker;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Runs a write and stores its answer in the same transaction. */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class IdempotentTransaction {
  @PersistenceContext private EntityManager entities;
  @Inject private IdempotencyStore store;

  /**
   * Returns the stored answer of an earlier run. If there is none, runs the work and stores its
   * answer. The commit is flushed, also if the work has found nothing to change.
   */
  public WriteAnswer<StoredAnswer> run(IdempotentWrite write, Supplier<StoredAnswer> work) {
    if (write.key().isEmpty()) {
      StoredAnswer answer = work.get();
      FlushMarker.write(entities);
      return WriteAnswer.fresh(null, answer);
    }
    IdempotencyKey key = write.key().get();
    IdempotencyStore.KeptAnswers kept = store.find(List.of(key));
    Optional<StoredAnswer> earlier = kept.replay(key);
    if (earlier.isPresent()) {
      FlushMarker.write(entities);
      return WriteAnswer.replayed(earlier.get());
    }
    StoredAnswer answer = work.get();
    kept.add(key, answer, write.encrypted(), write.resource());
    kept.store();
    return WriteAnswer.fresh(null, answer);
  }

  /** Returns the stored answer, if there is one. */
  public Optional<StoredAnswer> find(IdempotencyKey key) {
    Optional<StoredAnswer> earlier = store.find(List.of(key)).replay(key);
    earlier.ifPresent(answer -> FlushMarker.write(entities));
    return earlier;
  }

  /** Deletes up to {@code limit} expired answers. Returns how many. */
  public int prune(int limit) {
    return store.prune(limit);
  }
}

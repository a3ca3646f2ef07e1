package io.restante.engine.command;

import io.restante.engine.resource.ResourceId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Locks, reads and writes the rows of one kind of resource for a {@link UnitOfWork}. */
public interface UnitOfWorkParticipant {
  /**
   * Locks resources, the lowest id first. Resources that do not exist are left out.
   *
   * @param waiting whether to wait for resources that another transaction has locked
   * @return the existing resources that were left out because another transaction has locked them
   */
  Set<Long> lock(SortedSet<Long> ids, boolean waiting);

  /**
   * Locks declared resources that no command waits for. Leaves out those that another transaction
   * has locked.
   */
  default void lockIfFree() {}

  /**
   * Returns the result of {@link #lock} after a statement that has skipped locked rows.
   *
   * @param existing returns those of some ids that exist, read without a lock
   */
  static Set<Long> skipped(
      Set<Long> wanted, Stream<Long> locked, Function<Collection<Long>, List<Long>> existing) {
    Set<Long> absent = new HashSet<>(wanted);
    locked.forEach(absent::remove);
    return absent.isEmpty() ? Set.of() : Set.copyOf(existing.apply(absent));
  }

  /** Reads the rows that the commands have declared. */
  void read();

  /**
   * Returns true if {@link #lock} has left a resource out. Call it after {@link #read}. Only the
   * kinds whose ids are cached need to answer.
   */
  default boolean lacks(long id) {
    return false;
  }

  /**
   * Returns the deleted ones of the resources whose ids the commands store without a lock. Call it
   * after {@link #read}.
   */
  default Stream<ResourceId> deletedReferences() {
    return Stream.empty();
  }

  /**
   * Reads the earlier rows with the ids of declared new ones, if {@link #read} has left them out.
   * See {@link UnitOfWork#mayInsertUnchecked}.
   *
   * @return true if it has found some now
   */
  default boolean findDuplicates() {
    return false;
  }

  /** Adds everything to a savepoint that a command for these resources may change. */
  void addToSavepoint(UnitOfWorkSavepoint savepoint, Set<Long> ids);

  /**
   * Writes all changes that are not written yet.
   *
   * @throws io.restante.error.RestanteException RECOVERY_REQUIRED if the counters of a resource do
   *     not match its rows. Then the transaction must not be committed
   */
  void write();
}

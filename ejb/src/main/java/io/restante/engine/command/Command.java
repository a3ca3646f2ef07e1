package io.restante.engine.command;

import io.restante.engine.idempotency.ReplayOptions;
import io.restante.engine.pipeline.RequestSize;
import io.restante.engine.resource.ResourceId;
import io.restante.error.RestanteException;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.dispatch.DispatchState;
import java.util.Collection;
import java.util.Optional;

/**
 * A write request. It runs in a transaction that it may share with others: see {@link
 * CommandTransaction}. It is immutable and holds no connection and no entity, because it runs again
 * if the transaction is repeated.
 *
 * @param <T> the type of its outcome
 */
public interface Command<T> {
  /**
   * The commands of one transaction run in this order, and those of one phase in the order in which
   * they came.
   */
  enum Phase {
    /** Runs first, because it frees space and makes the next messages available. */
    SETTLE,
    WRITE,
    /** Leases chosen messages of a queue, before the receives read the others in their order. */
    SELECT,
    /** Runs last, so that it finds everything that the other commands have made available. */
    RECEIVE
  }

  /** The size of a command that is about one envelope or message, and carries no body. */
  RequestSize DEFAULT_SIZE = new RequestSize(1, 256);

  default Phase phase() {
    return Phase.WRITE;
  }

  /** Returns the refusal if the command must not run in a dispatch state. */
  default Optional<RestanteException> refusalIn(DispatchState state) {
    return switch (state) {
      case RUNNING -> Optional.empty();
      case RESTORED -> Optional.of(DispatchGate.restored());
      case PAUSED ->
          phase() == Phase.RECEIVE || phase() == Phase.SELECT
              ? Optional.of(DispatchGate.paused())
              : Optional.empty();
    };
  }

  /**
   * Returns the resources that the transaction must lock. The kind of the first one decides which
   * workers run the command.
   */
  Collection<ResourceId> resources();

  default RequestSize size() {
    return DEFAULT_SIZE;
  }

  /** Returns true if the command takes so long that it must not occupy the usual workers. */
  default boolean isLarge() {
    return false;
  }

  /**
   * Declares the rows that the command needs. The transaction reads the rows for all its commands
   * at once, after it has locked the resources.
   */
  void declare(UnitOfWork work);

  /**
   * Runs the command: changes the unit of work, and returns the outcome.
   *
   * @throws RestanteException if the command is refused. Then it has changed nothing, except for
   *     due transitions, and for damaged messages that became dead letters
   */
  T execute(UnitOfWork work);

  /**
   * Returns true if the command waits while another transaction has locked one of its resources. If
   * false, the command fails with UNAVAILABLE instead.
   */
  default boolean waitsForLocks() {
    return true;
  }

  /**
   * Returns true if the command has the id of a resource that no longer exists. A new resource may
   * have its name.
   */
  default boolean usesDeleted(UnitOfWork work) {
    return resources().stream().anyMatch(work::isDeleted);
  }

  /**
   * Returns the command that runs in the caller's transaction in place of this one, which has
   * declared its rows to the unit of work. See {@link RebuildableCommand}.
   */
  default Optional<Command<T>> rebuilt(UnitOfWork work) {
    return Optional.empty();
  }

  /**
   * Returns true if the outcome tells a caller of stored rows, also if the command changes nothing.
   * A receive either writes its leases or gives nothing out, unless it is a repetition.
   */
  default boolean needsFlush() {
    return phase() != Phase.RECEIVE && phase() != Phase.SELECT;
  }

  /** Returns how the answer is kept for retries, or nothing if the request has no key. */
  default Optional<ReplayOptions<T>> replay() {
    return Optional.empty();
  }

  /** Returns true if a retry must get this outcome again. */
  default boolean isDecided(T outcome) {
    return true;
  }
}

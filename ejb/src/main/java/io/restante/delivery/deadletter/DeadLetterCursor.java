package io.restante.delivery.deadletter;

import io.restante.engine.command.Command;
import io.restante.engine.deadletter.DeadLetterRouting;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Pages through the dead letters of one route, and finishes those that are moved. Only {@link
 * #finish} needs a lock.
 *
 * @param <T> the row of a dead letter
 */
interface DeadLetterCursor<T> {
  /** The most dead letters of a page. */
  int PAGE_SIZE = 100;

  record Page<T>(List<T> letters, boolean isLast) {}

  DeadLetterRouting.Source source();

  /** Returns the next dead letters that take the route. */
  Page<T> next();

  /** Returns the sequence or the position. */
  long number(T letter);

  /** A dead letter whose rows were read. */
  interface Stored {
    /**
     * Decrypts the dead letter. Returns nothing if it is gone.
     *
     * @throws io.restante.error.RestanteException STORAGE_DAMAGED, or UNAVAILABLE if this node
     *     lacks its key
     */
    Optional<DecryptedDeadLetter> decrypt();
  }

  /**
   * Reads the first dead letters, with one statement for each table. Returns them in their order.
   * They have at most {@code maxBytes} together, unless the first one is larger.
   */
  List<Stored> read(List<T> letters, long maxBytes);

  /**
   * Returns the command that finishes those dead letters which have not changed since they were
   * read.
   *
   * @param sendsCopy sends the copy of a dead letter, and returns false if the target has refused
   *     it
   */
  Command<?> finish(List<T> letters, Predicate<T> sendsCopy);

  /** Returns a command that follows {@link #finish} in its transaction. */
  default Optional<Command<?>> afterwards() {
    return Optional.empty();
  }
}

package io.restante.monitoring.deadletter;

import io.restante.access.Capability;
import java.util.List;
import java.util.Optional;

/**
 * Supplies the queries by which {@link DeadLetterReasons} counts the dead letters of one kind of
 * resource.
 */
public interface DeadLetterSource {
  /** Returns the first part of paths and grants, such as {@code queues}. */
  String collection();

  Capability reader();

  /** Returns resources with dead letters, in the order of their ranks and then of their names. */
  List<RankedResource> resources(DeadLetterResourceQuery search);

  /**
   * Returns a statement that selects {@code reason} and {@code sent_at} of the dead letters of a
   * resource, newest first. Its parameters are the key of the resource.
   */
  String newest();

  /** Returns SQL for the time at which a row {@code n} of {@link #newest} became a dead letter. */
  default String lastSeen() {
    return "CAST(NULL AS DATETIME)";
  }

  /** Returns the search for failed messages beyond the limit of dead letters, if there are some. */
  default Optional<PendingSearch> pending(RankedResource resource) {
    return Optional.empty();
  }

  /**
   * A search for pending dead letters. The rank of their resource is the number of all its dead
   * letters, with the pending ones.
   *
   * @param statement has the columns and the parameters of {@link #newest}
   * @param rows the number of rows that the statement examines
   */
  record PendingSearch(String statement, long rows) {}

  /**
   * A resource with dead letters.
   *
   * @param rank resources with a higher rank come first
   * @param name the part of the resource after its collection
   */
  record RankedResource(long rank, String name, List<Object> key) {}
}

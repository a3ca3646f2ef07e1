package io.restante.monitoring.deadletter;

import io.restante.access.Capability;
import java.util.List;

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

  /**
   * A resource with dead letters.
   *
   * @param rank resources with a higher rank come first
   * @param name the part of the resource after its collection
   */
  record RankedResource(long rank, String name, List<Object> key) {}
}

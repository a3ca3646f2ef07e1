package io.restante.consistency;

import io.restante.resource.NameRange;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Compares and repairs the resources of one kind, in the transaction of its caller. */
public interface CountedResources<F extends ResourceTotals<F>> extends SequencedResources {

  /**
   * Returns ids in ascending order.
   *
   * @param domain null for all domains
   * @param after the last id of the previous page, or 0
   */
  List<Long> ids(String domain, NameRange names, long after, int limit);

  Optional<Long> find(String domain, String name);

  /** Locks a resource. Returns false if it does not exist. */
  boolean lock(long id);

  /** Compares a resource by one statement, without a lock. */
  Optional<Comparison<F>> compare(long id);

  /** Marks a locked resource as inconsistent, so that it accepts no writes. */
  void mark(long id, Instant now);

  /** Sets the counters of a locked resource, and removes its mark. */
  void repair(long id, F counters);

  /** Returns how many resources are marked as inconsistent. */
  long countMarked();
}

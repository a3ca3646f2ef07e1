package io.restante.monitoring.sample;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.identifier.Address;
import java.util.List;
import java.util.Set;

/**
 * Describes one kind of resource for sampling: where its counters are, and who may read them.
 *
 * @param <A> the address of a resource
 */
public interface SampledKind<A extends Address> {
  /**
   * Where the samples of a kind come from.
   *
   * <p>The statement {@code counters} selects these columns for all resources, and locks nothing.
   * Its parameter {@code ?1} is the current time, {@code ?5} the minute of the round, and {@code
   * ?6} the result of {@link SampledKind#valuesInMemory}.
   *
   * <ul>
   *   <li>{@code id}
   *   <li>{@code sent}, {@code leased}, {@code finished} and {@code parked}, which only rise. If
   *       {@code finished} is NULL, it follows from {@code sent} and {@code stored}
   *   <li>{@code stored}, {@code dead} and {@code oldest_seconds}, which may be NULL
   *   <li>{@code expired}, if the kind has this series. It only rises
   * </ul>
   *
   * @param code the stored number of the kind. A round stores the kinds in this order
   * @param table has a row with the column {@code id} for each resource
   * @param series the values that have a meaning for this kind
   * @param finishesByExpiry whether {@code finished} includes the expired items that are gone
   */
  record Source(
      int code, String table, String counters, Set<ChartSeries> series, boolean finishesByExpiry) {
    public Source(int code, String table, String counters, Set<ChartSeries> series) {
      this(code, table, counters, series, false);
    }
  }

  Source source();

  /** Returns values that the statement of the counters cannot read cheaply, as JSON, or null. */
  default String valuesInMemory() {
    return null;
  }

  /**
   * Returns about how many resources there are, if rounds may sample them in turn. Returns 0 if
   * each round must sample all, because lists or the overview use their last samples.
   */
  default long sizeForBudget() {
    return 0;
  }

  /** Returns the capabilities that allow to read a resource. Each of them is enough. */
  List<Capability> readers();

  /**
   * Returns the id of a resource on which the caller has such a capability, or throws NOT_FOUND.
   */
  long requireId(Caller caller, A address);
}

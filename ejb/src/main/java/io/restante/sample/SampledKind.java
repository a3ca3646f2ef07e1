package io.restante.sample;

import io.restante.access.Caller;
import io.restante.identifier.Address;
import java.util.Set;

/**
 * The part of samples that differs between kinds of resources.
 *
 * @param <A> the address of a resource
 */
public interface SampledKind<A extends Address> {
  /** Returns the stored number of the kind. A round stores the kinds in this order. */
  int code();

  /** Returns the table that has a row with the column {@code id} for each resource. */
  String table();

  /**
   * Returns a statement that selects the counters of all resources, and locks nothing. {@code ?1}
   * is the present time. The columns are:
   *
   * <ul>
   *   <li>{@code id}
   *   <li>{@code sent}, {@code leased}, {@code finished} and {@code parked}, which only rise. If
   *       {@code finished} is NULL, it follows from {@code sent} and {@code stored}
   *   <li>{@code stored}, {@code dead} and {@code oldest_seconds}, which may be NULL
   * </ul>
   */
  String counters();

  /** Returns the values that have a meaning for this kind. */
  Set<Series> series();

  /** Requires that the caller may read a resource, and that it exists. Returns its id. */
  long require(Caller caller, A address);
}

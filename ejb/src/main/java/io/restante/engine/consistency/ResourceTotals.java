package io.restante.engine.consistency;

/** The totals of a resource, as its counters have them or as its rows prove them. */
public interface ResourceTotals<F extends ResourceTotals<F>> {
  /** Returns true if these counters match the rows. */
  boolean matches(F rows);

  /**
   * Returns the correct counters for these totals of the rows. No sequence is lower than in the
   * current counters, so that no number is assigned twice.
   */
  F notBelow(F counters);

  /** Returns the text for the audit. */
  String text();
}

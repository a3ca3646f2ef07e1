package io.restante.decision.table;

/** The resources of the thread's transaction, just before its commit. */
public sealed interface Enlisted {

  /**
   * Resources whose commit cannot decide.
   *
   * @param obstacle the reason and its cure
   * @param isXa whether all are XA, so that the transaction can still commit, in two phases
   */
  record Unfit(String obstacle, boolean isXa) implements Enlisted {}

  /** Only {@code RestanteDS}, or nothing. */
  record OfRestante(Deciding transaction) implements Enlisted {}

  /** One datasource of the application, which has the table. */
  record OfApplication(Deciding transaction) implements Enlisted {}
}

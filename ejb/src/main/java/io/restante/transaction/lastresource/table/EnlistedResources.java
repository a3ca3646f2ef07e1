package io.restante.transaction.lastresource.table;

import io.restante.engine.prepared.CommitId;

/**
 * Tells whether the thread's JTA transaction has a datasource that can be the logging last
 * resource: the one whose commit decides whether the messages are committed. The enlisted resources
 * are classified just before the commit.
 */
public sealed interface EnlistedResources {

  /**
   * Resources whose commit cannot decide.
   *
   * @param obstacle the reason and its cure
   * @param isXa whether all are XA, so that the transaction can still commit, in two phases
   */
  record Unfit(String obstacle, boolean isXa) implements EnlistedResources {}

  /** Only {@code RestanteDS}, or nothing. */
  record OfRestante(DecidingTransaction transaction) implements EnlistedResources {}

  /**
   * A datasource of the application that has the table. Beside other resources, it is XA.
   *
   * @param marker see {@link DatabaseMarkers}
   * @param check null without XA
   */
  record OfApplication(DecidingTransaction transaction, CommitId marker, OnePhaseCheck check)
      implements EnlistedResources {}
}

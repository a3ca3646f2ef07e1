package io.restante.access.service;

import io.restante.access.Caller;
import java.util.List;

/**
 * Keeps grants that the last release cannot read out of the database, while that release can still
 * start. The layer {@code installation} implements it.
 */
public interface GrantUpgradeGuard {
  /**
   * Requires a complete upgrade if one of the grants needs it. Call it in the transaction that
   * stores the grants, before any lock.
   *
   * @throws io.restante.error.RestanteException UNAVAILABLE if an earlier node has not stopped
   */
  void requireStorable(Caller caller, List<Grant> grants);
}

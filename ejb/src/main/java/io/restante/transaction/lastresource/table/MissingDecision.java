package io.restante.transaction.lastresource.table;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;

/**
 * Says that this node cannot find the outcome of a {@linkplain
 * io.restante.engine.prepared.PreparedCommit prepared commit}, although no database has failed to
 * answer.
 */
public final class MissingDecision extends RestanteException {
  private static final long serialVersionUID = 1L;

  MissingDecision(String reason) {
    super(ErrorCode.UNAVAILABLE, reason);
  }
}

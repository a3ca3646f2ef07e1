package io.restante.web.idempotency;

import io.restante.engine.idempotency.AnswerOwner;
import java.util.List;

/**
 * A request that names the owners of its stored answer. For other requests, {@link Writes} takes
 * them from the path. The caller is always an owner.
 */
public interface OwnedRequest {
  /**
   * Returns the owners. The request is not validated yet.
   *
   * @param domain the domain of the path, or null
   */
  List<AnswerOwner> ownersIn(String domain);
}

package io.restante.web.idempotency;

import io.restante.engine.idempotency.AnswerOwner;
import java.util.List;

/**
 * The request for an erasure. Its stored answer has no body, and outlives the erasure. So a late
 * retry does not erase a new device with the same name.
 *
 * @param erase distinguishes it from the request that only disables a principal
 */
public record ErasureRequest(boolean erase) implements OwnedRequest {
  @Override
  public List<AnswerOwner> ownersIn(String domain) {
    return List.of();
  }
}

package io.restante.scheduling.saga;

import io.restante.error.ValidationFailedException;
import io.restante.saga.SagaAddress;
import io.restante.saga.SagaChange;
import io.restante.saga.SagaState;
import java.util.List;
import java.util.Objects;

/**
 * A request that begins, changes, completes or cancels a saga.
 *
 * @param ifRevision 0 to begin the saga
 * @param next the state after the request
 * @param change the new content. If the saga ends, it has only data, or is null
 */
public record SagaRequest(SagaAddress saga, long ifRevision, SagaState next, SagaChange change) {
  public SagaRequest {
    int lowest = next.isFinal() ? 1 : 0;
    if (ifRevision < lowest) {
      throw new ValidationFailedException("ifRevision", "must be at least " + lowest);
    }
  }

  public static SagaRequest change(SagaAddress saga, long ifRevision, SagaChange change) {
    return new SagaRequest(saga, ifRevision, SagaState.RUNNING, Objects.requireNonNull(change));
  }

  /**
   * Returns a request that ends a saga.
   *
   * @param data null keeps the data
   */
  public static SagaRequest end(SagaAddress saga, long ifRevision, SagaState end, String data) {
    return new SagaRequest(
        saga, ifRevision, end, data == null ? null : new SagaChange(data, List.of(), null));
  }
}

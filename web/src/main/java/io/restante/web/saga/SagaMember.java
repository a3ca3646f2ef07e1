package io.restante.web.saga;

import io.restante.error.ValidationFailedException;
import io.restante.saga.SagaAddress;
import io.restante.saga.SagaState;
import io.restante.scheduling.saga.SagaRequest;
import io.restante.web.json.RawJson;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A member of an atomic command that begins, changes, completes or cancels a saga.
 *
 * @param ifRevision the revision of the saga, or 0 to begin it
 */
public record SagaMember(
    String saga,
    Long ifRevision,
    @Schema(implementation = Object.class) RawJson data,
    List<SagaBody.StepRequest> steps,
    SagaBody.DeadlineRequest deadline,
    Boolean complete,
    Boolean cancel) {
  public SagaMember {
    complete = Objects.requireNonNullElse(complete, false);
    cancel = Objects.requireNonNullElse(cancel, false);
  }

  public SagaRequest toRequest(String domain) {
    SagaAddress address = new SagaAddress(domain, saga);
    if (ifRevision == null) {
      throw new ValidationFailedException("ifRevision", "is required. Use 0 to begin a saga");
    }
    if (!complete && !cancel) {
      return SagaRequest.change(
          address, ifRevision, new SagaBody(data, steps, deadline).toChange());
    }
    if ((complete && cancel) || steps != null || deadline != null) {
      throw new ValidationFailedException(
          "complete and cancel", "exclude each other, and exclude steps and deadline");
    }
    return SagaRequest.end(
        address,
        ifRevision,
        complete ? SagaState.COMPLETED : SagaState.CANCELLED,
        SagaBody.text(data));
  }
}

package io.restante.web.saga;

import io.restante.due.SendRefusal;
import io.restante.engine.resource.ResourcePage;
import io.restante.saga.SagaDetails;
import io.restante.saga.SagaState;
import io.restante.saga.SagaStatus;
import io.restante.web.json.RawJson;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * A saga with its content. The items that it may send are not shown.
 *
 * @param refusal why its deadline has passed without an effect so far
 */
@Schema(name = "Saga")
public record SagaView(
    String saga,
    long revision,
    SagaState state,
    Instant changedAt,
    SendRefusal refusal,
    @Schema(implementation = Object.class) RawJson data,
    List<SagaDetails.RecordedStep> steps,
    DeadlineView deadline) {
  static SagaView of(SagaDetails details) {
    SagaStatus status = details.status();
    return new SagaView(
        status.saga(),
        status.revision(),
        status.state(),
        status.changedAt(),
        status.refusal(),
        new RawJson(details.data()),
        details.steps(),
        details.deadline() == null
            ? null
            : new DeadlineView(details.deadline(), details.cancels() ? true : null));
  }

  /** A deadline. {@code cancel} is true or absent. */
  @Schema(name = "SagaDeadline")
  public record DeadlineView(Instant at, Boolean cancel) {}

  /** A page of the list of sagas. */
  @Schema(name = "SagaPage")
  public record Page(List<SagaStatus> sagas, long total, boolean hasMore, String nextCursor) {
    static Page of(ResourcePage<SagaStatus> page) {
      return new Page(page.items(), page.total(), page.hasMore(), page.nextCursor());
    }
  }
}

package io.restante.web.admin;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/**
 * The results of the checks of all kinds, for the OpenAPI document. A result without findings is
 * the same for all of them, so generated clients could not choose among alternatives.
 */
@Schema(name = "CheckResult")
public record CheckResult(
    long checked, List<Finding> inconsistent, String nextCursor, boolean hasMore) {

  /** An inconsistent resource of one of the kinds. */
  @Schema(
      name = "Inconsistency",
      oneOf = {
        CheckView.Inconsistent.class,
        QueueCheckView.Found.class,
        TotalsCheckView.Found.class
      })
  public interface Finding {}
}

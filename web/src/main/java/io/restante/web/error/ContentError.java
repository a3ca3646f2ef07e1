package io.restante.web.error;

import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The reason why an item of a list lacks its content. */
@Schema(name = "ContentError")
public record ContentError(ErrorCode code, String detail) {
  /** Returns null if the content was read, or if the argument is null. */
  public static ContentError of(RequestDecision<?> content) {
    return content == null || content.refusal() == null
        ? null
        : new ContentError(content.refusal().code(), content.refusal().getMessage());
  }
}

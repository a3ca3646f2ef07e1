package io.restante.web.request;

import io.restante.engine.resource.ContentDeletion;
import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The preconditions for the deletion of a resource that can have content. */
public class DeletionParameters extends Preconditions {

  @Parameter(
      description =
          "The `lastSequence`, `lastPosition` or `lastRevision` that the caller has seen. If there"
              + " is a newer item, nothing is deleted")
  @QueryParam("through")
  private String through;

  public ContentDeletion toDeletion(boolean force) {
    Long last =
        through == null ? null : QueryNumbers.parse("through", through, 0, 0, Long.MAX_VALUE);
    return new ContentDeletion(force, last, onSettings());
  }
}

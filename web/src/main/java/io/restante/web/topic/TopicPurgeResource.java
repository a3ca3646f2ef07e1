package io.restante.web.topic;

import io.restante.error.ValidationFailedException;
import io.restante.topic.TopicAddress;
import io.restante.topic.administration.TopicAdministration;
import io.restante.topic.service.Purged;
import io.restante.topic.service.TopicPurge;
import io.restante.web.call.TopicCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that removes old events of a topic. */
@Path("/v1/domains/{domain}/topics/{topic}/purge")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Topics")
public class TopicPurgeResource {
  @Inject private TopicAdministration topics;
  @Inject private Writes writes;

  /**
   * The events to remove.
   *
   * @param through the position of the last event to remove
   * @param expectedGeneration the generation of the topic. If it is another one, nothing is removed
   * @param upToNeeded stops before the first event that a group needs. Otherwise the request fails
   * @param force removes events that a group needs, too
   */
  @Schema(name = "TopicPurgeRequest")
  public record PurgeRequest(
      Long through, Long expectedGeneration, Boolean upToNeeded, Boolean force) {
    private TopicPurge toPurge() {
      if (through == null) {
        throw new ValidationFailedException("through", "is required");
      }
      return new TopicPurge(
          through, expectedGeneration, Boolean.TRUE.equals(upToNeeded), Boolean.TRUE.equals(force));
    }
  }

  @POST
  @Extension(name = OpenApiRefusals.ALSO, value = "REVISION_CONFLICT RESOURCE_EXHAUSTED")
  @Operation(
      operationId = "purgeTopic",
      summary = "Remove the oldest events of a topic",
      description =
          "Removes all events up to and including the position `through`. Needs the grants"
              + " `topic:manage` and `topic:read`.")
  @APIResponse(
      responseCode = "200",
      description = "The number and the size of the removed events",
      content = @Content(schema = @Schema(implementation = Purged.class)))
  public Response purge(@BeanParam TopicCall call, PurgeRequest request) {
    TopicAddress address = call.address();
    TopicPurge purge = request.toPurge();
    return writes.run(
        call.facts(),
        request,
        purge.authorization(address),
        () -> Responses.json(200, topics.purge(call.caller(), address, purge)));
  }
}

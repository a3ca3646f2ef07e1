package io.restante.web.topic;

import io.restante.access.ratelimit.RateLimit;
import io.restante.web.call.Call;
import io.restante.web.request.BodyLimit;
import io.restante.web.request.Limited;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that publishes events to several topics. */
@Path("/v1/domains/{domain}/events")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Events")
public class PublishBatchResource {
  @Inject private BatchPublisher batches;

  @POST
  @BodyLimit(value = BatchPublisher.BODY_LIMIT, large = BodyLimit.Large.IN_A_BATCH)
  @Limited(RateLimit.SUBMIT)
  @Operation(
      operationId = "publishEvents",
      summary = "Publish up to 100 events",
      description =
          "Each item names its topic, and is stored or refused by itself. The response has the"
              + " result for each item in the order of the request, with the status of a single"
              + " publish. Each item counts for the rate limit.")
  @APIResponse(
      responseCode = "200",
      description = "The result for each event",
      content = @Content(schema = @Schema(implementation = PublishView.Batch.class)))
  public CompletionStage<Response> publish(@BeanParam Call call, PublishRequest.Batch request) {
    return batches.publish(
        call.facts(), request, request.toEvents(call.domain()), request::eventId);
  }
}

package io.restante.web.admin;

import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.outbox.OutboxAdministration;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Limited;
import io.restante.web.request.QueryNumbers;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that show the outbox and retry its events. */
@Path("/v1/admin/outbox")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Administration")
public class OutboxResource {
  @Inject private OutboxAdministration outbox;
  @Inject private Writes writes;

  @GET
  @Operation(
      operationId = "getOutbox",
      summary = "Count the outbox events by type and state",
      description = "Also shows the 100 newest events that failed too often (`DEAD`).")
  public OutboxView show(
      @Context HttpServletRequest http,
      @Parameter(description = "Also count the processed events, which reads each of them")
          @QueryParam("includeDone")
          @DefaultValue("true")
          boolean includeDone) {
    return OutboxView.of(outbox.state(RequestFacts.of(http).caller(), includeDone));
  }

  @POST
  @Path("{event}/retry")
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "retryOutboxEvent",
      summary = "Retry an outbox event that failed too often")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "The event is pending again")
  public Response retry(@PathParam("event") String event, @Context HttpServletRequest http) {
    RequestFacts facts = RequestFacts.of(http);
    long id = QueryNumbers.parse("event", event, 0, 1, Long.MAX_VALUE);
    return writes.run(
        facts,
        AuthorizationCheck.administrator("outbox.retry"),
        () -> outbox.retry(facts.caller(), id));
  }
}

package io.restante.web.queue.administration;

import io.restante.access.Capability;
import io.restante.access.service.AuthorizationCheck;
import io.restante.queue.QueueAddress;
import io.restante.queue.redrive.RedriveJobs;
import io.restante.queue.redrive.RedriveOptions;
import io.restante.web.call.QueueCall;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Preconditions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that redrive many dead letters in the background, show the progress, and stop them. */
@Path("/v1/domains/{domain}/queues/{queue}/dead-letters/redrive")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Dead letters")
public class RedriveResource {
  @Inject private RedriveJobs jobs;
  @Inject private Writes writes;

  @POST
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "redriveDeadLetters",
      summary = "Redrive the dead letters of a queue in the background",
      description =
          "If the node stops, another node continues. Messages that become dead letters after the"
              + " request are not redriven. With `to`, they move to another queue."
              + " With `dryRun`, the dead letters are only counted.")
  @APIResponse(
      responseCode = "202",
      description = "The redrive has started",
      content = @Content(schema = @Schema(implementation = RedriveView.class)))
  @APIResponse(
      responseCode = "200",
      description = "The result of a dry run",
      content = @Content(schema = @Schema(implementation = RedriveView.Preview.class)))
  public Response redrive(
      @BeanParam QueueCall call, @BeanParam Preconditions preconditions, RedriveRequest request) {
    QueueAddress address = call.address();
    RedriveOptions options = request.toOptions();
    RedriveJobs.SeenPreview seen = request.toSeen(preconditions.onSettings());
    return writes.run(
        call.facts().with(seen.precondition()),
        request,
        AuthorizationCheck.on(address, Capability.DEADLETTER_REDRIVE),
        () ->
            request.isDryRun()
                ? Responses.json(
                    200, RedriveView.Preview.of(jobs.preview(call.caller(), address, options)))
                : Responses.json(
                    202, RedriveView.of(jobs.begin(call.caller(), address, options, seen))));
  }

  @GET
  @Path("{job}")
  @Operation(operationId = "getRedrive", summary = "Show the progress of a redrive")
  public RedriveView get(@BeanParam QueueCall call, @PathParam("job") String job) {
    return RedriveView.of(jobs.get(call.caller(), call.address(), job));
  }

  @GET
  @Operation(operationId = "listRedrives", summary = "List the newest 100 redrives of a queue")
  public RedriveView.Jobs list(@BeanParam QueueCall call) {
    return new RedriveView.Jobs(
        jobs.list(call.caller(), call.address()).stream().map(RedriveView::of).toList());
  }

  @DELETE
  @Path("{job}")
  @Operation(
      operationId = "stopRedrive",
      summary = "Stop a redrive",
      description = "Redriven messages stay redriven. If the redrive has ended, nothing changes.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "The redrive has ended")
  public Response stop(@BeanParam QueueCall call, @PathParam("job") String job) {
    QueueAddress address = call.address();
    return writes.run(
        call.facts(),
        AuthorizationCheck.on(address, Capability.DEADLETTER_REDRIVE),
        () -> jobs.stop(call.caller(), address, job));
  }
}

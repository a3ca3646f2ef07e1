package io.restante.web.queue;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.idempotency.StoredAnswer;
import io.restante.engine.resource.ContentDeletion;
import io.restante.engine.resource.UpsertResult;
import io.restante.node.consumer.ClusterConsumers;
import io.restante.node.consumer.Consumption;
import io.restante.platform.precondition.Precondition;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueState;
import io.restante.queue.administration.QueueAdministration;
import io.restante.queue.diagnosis.FailingSenders;
import io.restante.web.call.QueueCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.json.ProtectedParts;
import io.restante.web.request.DeletionParameters;
import io.restante.web.request.Preconditions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that create, change, show, pause and delete a queue. */
@Path("/v1/domains/{domain}/queues/{queue}")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Queues")
public class QueueResource {
  @Inject private QueueAdministration queues;
  @Inject private FailingSenders senders;
  @Inject private ClusterConsumers consumers;
  @Inject private Writes writes;

  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "putQueue",
      summary = "Create or change a queue",
      description = "An absent field keeps its value, or gets the default in a new queue.")
  @APIResponse(
      responseCode = "200",
      description = "Changed",
      content = @Content(schema = @Schema(implementation = QueueView.class)))
  @APIResponse(
      responseCode = "201",
      description = "Created",
      content = @Content(schema = @Schema(implementation = QueueView.class)))
  public Response put(
      @BeanParam QueueCall call, @BeanParam Preconditions preconditions, QueueRequest request) {
    QueueAddress address = call.address();
    Precondition precondition = preconditions.onSettings();
    return writes.run(
        call.facts().with(precondition),
        request,
        AuthorizationCheck.on(address, Capability.QUEUE_MANAGE),
        () -> {
          UpsertResult<QueueState> change =
              queues.put(
                  call.caller(),
                  address,
                  request.wanted(),
                  ProtectedParts.wanted(request.protection()),
                  precondition);
          return Responses.json(change.created() ? 201 : 200, QueueView.of(change.state()));
        });
  }

  @GET
  @Operation(operationId = "getQueue", summary = "Show a queue and its counters")
  public QueueView get(@BeanParam QueueCall call) {
    return QueueView.of(
        queues.get(call.caller(), call.address()), senders.of(call.caller(), call.address()));
  }

  @GET
  @Path("consumers")
  @Operation(
      operationId = "listQueueConsumers",
      summary = "Show who receives from a queue",
      description = "The facts of other nodes are up to ten seconds old.")
  public Consumption consumers(@BeanParam QueueCall call) {
    queues.requireReader(call.caller(), call.address());
    return consumers.of(call.address());
  }

  @DELETE
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "deleteQueue",
      summary = "Delete a queue",
      description =
          "If the queue has messages, the request fails with `CONFLICT`, unless `force` is true.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Deleted")
  public Response delete(
      @BeanParam QueueCall call,
      @Parameter(description = "Also delete a queue with messages. Needs the grant `admin`")
          @QueryParam("force")
          @DefaultValue("false")
          boolean force,
      @BeanParam DeletionParameters parameters) {
    QueueAddress address = call.address();
    ContentDeletion deletion = parameters.toDeletion(force);
    return writes.run(
        call.facts().with(deletion.precondition()),
        new Deletion(force, deletion.through()),
        AuthorizationCheck.on(address, force ? Capability.ADMIN : Capability.QUEUE_MANAGE),
        () -> {
          queues.delete(call.caller(), address, deletion);
          return new StoredAnswer(Response.Status.NO_CONTENT.getStatusCode(), null);
        });
  }

  @POST
  @Path("pause")
  @Operation(
      operationId = "pauseQueue",
      summary = "Pause a queue",
      description =
          "Consumers receive no messages until the queue is resumed. Producers can still send"
              + " messages, and consumers can settle their deliveries. Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The paused queue",
      content = @Content(schema = @Schema(implementation = QueueView.class)))
  public Response pause(@BeanParam QueueCall call) {
    return change(call, queues::pause);
  }

  @POST
  @Path("resume")
  @Operation(
      operationId = "resumeQueue",
      summary = "Resume a paused queue",
      description = "Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The resumed queue",
      content = @Content(schema = @Schema(implementation = QueueView.class)))
  public Response resume(@BeanParam QueueCall call) {
    return change(call, queues::resume);
  }

  private Response change(QueueCall call, Act act) {
    QueueAddress address = call.address();
    return writes.run(
        call.facts(),
        new Nothing(),
        AuthorizationCheck.on(address, Capability.QUEUE_MANAGE),
        () -> Responses.json(200, QueueView.of(act.on(call.caller(), address))));
  }

  private interface Act {
    QueueState on(Caller caller, QueueAddress address);
  }

  private record Deletion(boolean force, Long through) {}

  private record Nothing() {}
}

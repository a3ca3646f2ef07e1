package io.restante.web.queue.administration;

import io.restante.access.Capability;
import io.restante.access.service.AuthorizationCheck;
import io.restante.platform.precondition.Precondition;
import io.restante.queue.QueueAddress;
import io.restante.queue.administration.MessageAdministration;
import io.restante.queue.administration.PurgeLimit;
import io.restante.queue.administration.QueuePurge;
import io.restante.web.call.QueueCall;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Preconditions;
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
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that purges a queue. */
@Path("/v1/domains/{domain}/queues/{queue}/purge")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Queues")
public class QueuePurgeResource {
  @Inject private QueuePurge purge;
  @Inject private MessageAdministration messages;
  @Inject private Writes writes;

  @POST
  @Operation(
      operationId = "purgeQueue",
      summary = "Cancel the ready and scheduled messages of a queue",
      description =
          "Cancels the messages up to the time `before` and the sequence `through`. Leased messages and"
              + " dead letters stay, and the response counts them. Repeat the request while"
              + " `hasMore` is true. Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The numbers of cancelled and remaining messages",
      content = @Content(schema = @Schema(implementation = PurgeView.class)))
  public Response purge(
      @BeanParam QueueCall call, @BeanParam Preconditions preconditions, PurgeRequest request) {
    Precondition precondition = preconditions.onSettings();
    QueueAddress address = call.address();
    PurgeLimit limit = request.toLimit();
    return writes.runInBatches(
        call.facts().with(precondition),
        request,
        AuthorizationCheck.on(address, Capability.QUEUE_MANAGE),
        () -> purge.run(call.caller(), address, limit, precondition),
        done -> {
          messages.auditPurge(call.caller(), address, done.before(), done.last().purged());
          return Responses.json(200, PurgeView.of(done));
        });
  }
}

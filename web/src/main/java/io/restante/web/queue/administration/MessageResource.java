package io.restante.web.queue.administration;

import io.restante.access.Caller;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.resource.CursorCodec;
import io.restante.identifier.Identifiers;
import io.restante.platform.precondition.Precondition;
import io.restante.queue.MessageState;
import io.restante.queue.QueueAddress;
import io.restante.queue.administration.MessageAdministration;
import io.restante.queue.administration.MessagePage;
import io.restante.queue.message.MessageDetails;
import io.restante.queue.service.MessageChange;
import io.restante.queue.store.MessageFilter;
import io.restante.web.call.QueueCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Preconditions;
import io.restante.web.request.QueryNumbers;
import io.restante.web.request.QueryValues;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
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

/** Routes that show the messages of a queue, and redrive, cancel or park a single one. */
@Path("/v1/domains/{domain}/queues/{queue}/messages")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Queues")
public class MessageResource {
  @Inject private MessageAdministration messages;
  @Inject private CursorCodec cursors;
  @Inject private Writes writes;

  @GET
  @Operation(
      operationId = "listMessages",
      summary = "List the messages of a queue in the order in which they were sent")
  public MessageView.Page list(
      @BeanParam QueueCall call,
      @Parameter(
              description = "Only messages in this state",
              schema = @Schema(implementation = MessageState.class))
          @QueryParam("state")
          String state,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit,
      @Parameter(description = "Only messages with this ordering key") @QueryParam("key")
          String key,
      @Parameter(description = "Only messages that the principal with this id has leased")
          @QueryParam("holder")
          String holder,
      @Parameter(description = "Only messages whose last failure has this reason")
          @QueryParam("reason")
          String reason,
      @Parameter(description = "Add `notDeliverable` to the messages")
          @QueryParam("explain")
          @DefaultValue("false")
          boolean explain) {
    Caller caller = call.caller();
    QueueAddress address = call.address();
    String resource =
        call.domain()
            + "/"
            + address.resource()
            + "/messages#"
            + messages.requireInspector(caller, address);
    long after = cursor == null ? 0 : cursors.decrypt(resource, cursor, caller);
    MessageAdministration.ListOptions listing =
        new MessageAdministration.ListOptions(
            new MessageFilter(
                QueryValues.constant("state", state, MessageState.class), key, holder, reason),
            explain,
            (int) QueryNumbers.parse("limit", limit, 50, 1, 100));
    MessagePage page = messages.list(caller, address, listing, after);
    return MessageView.Page.of(page, cursors.encrypt(resource, page.position()));
  }

  @GET
  @Path("{message}")
  @Operation(
      operationId = "getMessage",
      summary = "Show a message, and why it is not delivered",
      description = "Changes nothing.")
  public MessageView inspect(@BeanParam QueueCall call, @PathParam("message") String message) {
    return MessageView.of(messages.inspect(call.caller(), call.address(), message));
  }

  @GET
  @Path("{message}/payload")
  @Extension(name = OpenApiRefusals.ALSO, value = "STORAGE_DAMAGED")
  @Operation(
      operationId = "getMessagePayload",
      summary = "Show the payload and the headers of a message",
      description =
          "Leases nothing. Needs the grant `queue:read`, and is audited. A finished message has no content.")
  public MessageView.Payload payload(
      @BeanParam QueueCall call, @PathParam("message") String message) {
    return MessageView.Payload.of(messages.read(call.caller(), call.address(), message));
  }

  @POST
  @Path("{message}/redrive")
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(
      name = OpenApiRefusals.ALSO,
      value = "REVISION_CONFLICT CONFLICT RESOURCE_EXHAUSTED STORAGE_DAMAGED")
  @Operation(
      operationId = "redriveMessage",
      summary = "Redrive a dead letter",
      description =
          "The message returns to the end of its queue, in a new generation and with all its"
              + " attempts. With `to`, it moves to another queue, and is cancelled in this one.")
  @APIResponse(
      responseCode = "200",
      description = "The message after the redrive",
      content = @Content(schema = @Schema(implementation = MessageView.class)))
  public Response redrive(
      @BeanParam QueueCall call,
      @PathParam("message") String message,
      @BeanParam Preconditions preconditions,
      MessageActRequest request) {
    return change(call, preconditions, message, MessageChange.Action.REDRIVE, request);
  }

  @POST
  @Path("{message}/cancel")
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(name = OpenApiRefusals.ALSO, value = "REVISION_CONFLICT CONFLICT")
  @Operation(
      operationId = "cancelMessage",
      summary = "Cancel a message",
      description =
          "If the message is leased, its token becomes invalid. If it has changed since the caller"
              + " saw it, the request fails with `REVISION_CONFLICT`, and `detail` has the present"
              + " state.")
  @APIResponse(
      responseCode = "200",
      description = "The cancelled message",
      content = @Content(schema = @Schema(implementation = MessageView.class)))
  public Response cancel(
      @BeanParam QueueCall call,
      @PathParam("message") String message,
      @BeanParam Preconditions preconditions,
      MessageActRequest request) {
    return change(call, preconditions, message, MessageChange.Action.CANCEL, request);
  }

  @POST
  @Path("{message}/park")
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(name = OpenApiRefusals.ALSO, value = "REVISION_CONFLICT CONFLICT RESOURCE_EXHAUSTED")
  @Operation(
      operationId = "parkMessage",
      summary = "Park a message that waits for room among the dead letters",
      description =
          "Such a message had no attempts left when the limit for dead letters was reached.")
  @APIResponse(
      responseCode = "200",
      description = "The parked message",
      content = @Content(schema = @Schema(implementation = MessageView.class)))
  public Response park(
      @BeanParam QueueCall call,
      @PathParam("message") String message,
      @BeanParam Preconditions preconditions,
      MessageActRequest request) {
    return change(call, preconditions, message, MessageChange.Action.PARK, request);
  }

  private Response change(
      QueueCall call,
      Preconditions preconditions,
      String message,
      MessageChange.Action action,
      MessageActRequest request) {
    Precondition precondition = preconditions.onSettings();
    QueueAddress queue = call.address();
    return writes.run(
        call.facts().with(precondition),
        request,
        AuthorizationCheck.on(queue, action.capability()),
        () -> {
          MessageDetails changed =
              apply(call.caller(), request.toChange(queue, message, action), request);
          messages.requireChangedQueue(queue, precondition);
          return Responses.json(200, MessageView.of(changed));
        });
  }

  private MessageDetails apply(Caller caller, MessageChange change, MessageActRequest request) {
    if (request.returnsToSource()) {
      return messages.returnToSource(caller, change);
    }
    return request.to() == null
        ? messages.change(caller, change)
        : messages.move(
            caller,
            change,
            new QueueAddress(change.queue().domain(), Identifiers.require("to", request.to())));
  }
}

package io.restante.web.topic;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.idempotency.StoredAnswer;
import io.restante.engine.resource.ContentDeletion;
import io.restante.engine.resource.SequencedState;
import io.restante.engine.resource.UpsertResult;
import io.restante.platform.precondition.Precondition;
import io.restante.topic.TopicAddress;
import io.restante.topic.TopicState;
import io.restante.topic.administration.TopicAdministration;
import io.restante.web.call.TopicCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.json.ProtectedParts;
import io.restante.web.request.DeletionParameters;
import io.restante.web.request.Preconditions;
import io.restante.web.request.QueryNumbers;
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

/** Routes that create, change, show, pause and delete a topic. */
@Path("/v1/domains/{domain}/topics/{topic}")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Topics")
public class TopicResource {
  @Inject private TopicAdministration topics;
  @Inject private Writes writes;

  @PUT
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "putTopic",
      summary = "Create or change a topic",
      description = "An absent field keeps its value, or gets the default in a new topic.")
  @APIResponse(
      responseCode = "200",
      description = "Changed",
      content = @Content(schema = @Schema(implementation = TopicView.class)))
  @APIResponse(
      responseCode = "201",
      description = "Created",
      content = @Content(schema = @Schema(implementation = TopicView.class)))
  public Response put(
      @BeanParam TopicCall call, @BeanParam Preconditions preconditions, TopicRequest request) {
    TopicAddress address = call.address();
    Precondition precondition = preconditions.onSettings();
    Long maxLoss = request.limitOfLoss();
    return writes.run(
        call.facts().with(precondition),
        request,
        AuthorizationCheck.on(address, Capability.TOPIC_MANAGE),
        () -> {
          if (maxLoss != null) {
            topics.requireLatestEventsAtMost(call.caller(), address, maxLoss);
          }
          UpsertResult<TopicState> change =
              topics.put(
                  call.caller(),
                  address,
                  request::applyTo,
                  ProtectedParts.wanted(request.protection()),
                  precondition);
          return Responses.json(change.created() ? 201 : 200, TopicView.of(change.state()));
        });
  }

  @GET
  @Operation(operationId = "getTopic", summary = "Show a topic and its counters")
  public TopicView get(@BeanParam TopicCall call) {
    SequencedState<TopicState> read = topics.get(call.caller(), call.address());
    return TopicView.of(read.state(), read.lastSequence());
  }

  @DELETE
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "deleteTopic",
      summary = "Delete a topic",
      description =
          "If the topic has events, the request fails with `CONFLICT`, unless `force` is true.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Deleted")
  public Response delete(
      @BeanParam TopicCall call,
      @Parameter(description = "Also delete a topic with events. Needs the grant `admin`")
          @QueryParam("force")
          @DefaultValue("false")
          boolean force,
      @Parameter(
              description =
                  "The `lastGroup` that the caller has seen. If there is a newer group, nothing is"
                      + " deleted")
          @QueryParam("throughGroup")
          String throughGroup,
      @BeanParam DeletionParameters parameters) {
    Long lastGroup =
        throughGroup == null
            ? null
            : QueryNumbers.parse("throughGroup", throughGroup, 0, 0, Long.MAX_VALUE);
    TopicAddress address = call.address();
    ContentDeletion deletion = parameters.toDeletion(force);
    return writes.run(
        call.facts().with(deletion.precondition()),
        new Deletion(force, deletion.through(), lastGroup),
        AuthorizationCheck.on(address, force ? Capability.ADMIN : Capability.TOPIC_MANAGE),
        () -> {
          topics.delete(call.caller(), address, deletion, lastGroup);
          return new StoredAnswer(Response.Status.NO_CONTENT.getStatusCode(), null);
        });
  }

  @POST
  @Path("pause")
  @Operation(
      operationId = "pauseTopic",
      summary = "Pause a topic",
      description =
          "While the topic is paused, it accepts no events. Its events can be read. Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The paused topic",
      content = @Content(schema = @Schema(implementation = TopicView.class)))
  public Response pause(@BeanParam TopicCall call) {
    return change(call, topics::pause);
  }

  @POST
  @Path("resume")
  @Operation(
      operationId = "resumeTopic",
      summary = "Resume a paused topic",
      description = "Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The resumed topic",
      content = @Content(schema = @Schema(implementation = TopicView.class)))
  public Response resume(@BeanParam TopicCall call) {
    return change(call, topics::resume);
  }

  private Response change(TopicCall call, Act act) {
    TopicAddress address = call.address();
    return writes.run(
        call.facts(),
        new Nothing(),
        AuthorizationCheck.on(address, Capability.TOPIC_MANAGE),
        () -> Responses.json(200, TopicView.of(act.on(call.caller(), address))));
  }

  private interface Act {
    TopicState on(Caller caller, TopicAddress address);
  }

  private record Deletion(boolean force, Long through, Long throughGroup) {}

  private record Nothing() {}
}

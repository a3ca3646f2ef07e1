package io.restante.web.topic.group;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.resource.ContentDeletion;
import io.restante.engine.resource.UpsertResult;
import io.restante.error.ValidationFailedException;
import io.restante.node.consumer.ClusterConsumers;
import io.restante.node.consumer.Consumption;
import io.restante.platform.precondition.Precondition;
import io.restante.topic.EventFilter;
import io.restante.topic.EventStatus;
import io.restante.topic.GroupAddress;
import io.restante.topic.GroupStart;
import io.restante.topic.GroupState;
import io.restante.topic.group.administration.GroupAdministration;
import io.restante.topic.group.administration.GroupLoss;
import io.restante.topic.group.administration.GroupSeek;
import io.restante.topic.group.administration.ReplaySelection;
import io.restante.topic.group.administration.Replayed;
import io.restante.web.call.GroupCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.json.RawJson;
import io.restante.web.request.DeletionParameters;
import io.restante.web.request.Preconditions;
import io.restante.web.request.QueryNumbers;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.function.BiFunction;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that create, change, show, pause, move and delete a consumer group. */
@Path("/v1/domains/{domain}/topics/{topic}/groups/{group}")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Consumer groups")
public class GroupResource {
  @Inject private GroupAdministration groups;
  @Inject private ClusterConsumers consumers;
  @Inject private Writes writes;

  /**
   * A move of a group.
   *
   * @param to the new place, as {@code start} of a new group
   * @param expectedGeneration the generation of the group
   * @param resume whether the group delivers events afterwards. Otherwise it is paused
   * @param dryRun true to show the effect, and change nothing
   * @param maxLostEvents the {@code skippedEvents} of a dry run
   * @param maxLostDeadLetters the {@code deletedDeadLetters} of a dry run
   */
  @Schema(name = "SeekRequest")
  public record Seek(
      @Schema(implementation = Object.class) RawJson to,
      Long expectedGeneration,
      Boolean resume,
      Boolean dryRun,
      Long maxLostEvents,
      Long maxLostDeadLetters) {}

  @PUT
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(
      name = OpenApiRefusals.ALSO,
      value =
          "CONFLICT REVISION_CONFLICT HISTORY_UNAVAILABLE RESOURCE_EXHAUSTED UNSUPPORTED_CAPABILITY")
  @Operation(
      operationId = "putGroup",
      summary = "Create or change a consumer group",
      description =
          "An absent field keeps its value, or gets the default in a new group. A change of the"
              + " filter or the ordering needs `expectedGeneration`, and a paused group.")
  @APIResponse(
      responseCode = "200",
      description = "Changed",
      content = @Content(schema = @Schema(implementation = GroupView.class)))
  @APIResponse(
      responseCode = "201",
      description = "Created",
      content = @Content(schema = @Schema(implementation = GroupView.class)))
  @APIResponse(responseCode = "204", description = "With `checkFilter`: the filter is well formed")
  public Response put(
      @BeanParam GroupCall call, @BeanParam Preconditions preconditions, GroupRequest request) {
    Precondition precondition = preconditions.onSettings();
    GroupAddress address = call.address();
    GroupStart start = GroupRequest.start("start", request.start());
    return writes.run(
        call.facts().with(precondition),
        request,
        manager(address),
        () -> {
          if (Boolean.TRUE.equals(request.checkFilter())) {
            groups.requireUnchanged(call.caller(), address, precondition);
            groups.requireWellFormed(request.filterOr(EventFilter.ALL));
            return Responses.NO_CONTENT;
          }
          UpsertResult<GroupState> change =
              groups.put(
                  call.caller(),
                  address,
                  request::applyTo,
                  start,
                  request.expectedGeneration(),
                  precondition);
          return Responses.json(change.created() ? 201 : 200, GroupView.of(change.state()));
        });
  }

  @GET
  @Operation(operationId = "getGroup", summary = "Show a consumer group, its progress and its lag")
  public GroupView get(@BeanParam GroupCall call) {
    return GroupView.of(groups.get(call.caller(), call.address()));
  }

  @GET
  @Path("consumers")
  @Operation(
      operationId = "listGroupConsumers",
      summary = "Show who receives from a group",
      description = "The facts of other nodes are up to ten seconds old.")
  public Consumption consumers(@BeanParam GroupCall call) {
    groups.get(call.caller(), call.address());
    return consumers.of(call.address());
  }

  @DELETE
  @Operation(operationId = "deleteGroup", summary = "Delete a consumer group with its dead letters")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Deleted")
  public Response delete(
      @BeanParam GroupCall call,
      @BeanParam DeletionParameters parameters,
      @Parameter(
              description =
                  "The `lag.events` that the caller has seen. If the lag is higher, nothing is deleted")
          @QueryParam("maxLostEvents")
          String events,
      @Parameter(
              description =
                  "The `deadLetters` that the caller has seen. If there are more, nothing is deleted")
          @QueryParam("maxLostDeadLetters")
          String deadLetters) {
    GroupLoss loss =
        new GroupLoss(count("maxLostEvents", events), count("maxLostDeadLetters", deadLetters));
    GroupAddress address = call.address();
    ContentDeletion deletion = parameters.toDeletion(true);
    return writes.run(
        call.facts().with(deletion.precondition()),
        new Deletion(deletion.through(), loss.maxEvents(), loss.maxDeadLetters()),
        manager(address),
        () -> {
          groups.delete(call.caller(), address, deletion, loss);
          return Responses.NO_CONTENT;
        });
  }

  @POST
  @Path("pause")
  @Operation(
      operationId = "pauseGroup",
      summary = "Pause a consumer group",
      description = "It delivers nothing until it is resumed. Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The paused group",
      content = @Content(schema = @Schema(implementation = GroupView.class)))
  public Response pause(@BeanParam GroupCall call) {
    return change(call, new Nothing(), Precondition.NONE, groups::pause);
  }

  @POST
  @Path("resume")
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT")
  @Operation(
      operationId = "resumeGroup",
      summary = "Resume a paused consumer group",
      description = "Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The resumed group",
      content = @Content(schema = @Schema(implementation = GroupView.class)))
  public Response resume(@BeanParam GroupCall call) {
    return change(call, new Nothing(), Precondition.NONE, groups::resume);
  }

  @POST
  @Path("seek")
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT REVISION_CONFLICT HISTORY_UNAVAILABLE")
  @Operation(
      operationId = "seekGroup",
      summary = "Move a consumer group to another place",
      description =
          "Afterwards the group is paused, unless `resume` is true. The tokens of its deliveries become"
              + " invalid. Dead letters above the new place are deleted, because the group examines"
              + " their events again.")
  @APIResponse(
      responseCode = "200",
      description = "The moved group",
      content = @Content(schema = @Schema(implementation = GroupView.class)))
  public Response seek(
      @BeanParam GroupCall call, @BeanParam Preconditions preconditions, Seek request) {
    GroupStart to = GroupRequest.start("to", request.to());
    if (to == null) {
      throw new ValidationFailedException("to", "is required");
    }
    if (request.expectedGeneration() == null) {
      throw new ValidationFailedException("expectedGeneration", "is required");
    }
    GroupSeek seek =
        new GroupSeek(
            to,
            request.expectedGeneration(),
            Boolean.TRUE.equals(request.resume()),
            Boolean.TRUE.equals(request.dryRun()),
            new GroupLoss(request.maxLostEvents(), request.maxLostDeadLetters()));
    return write(
        call,
        request,
        preconditions.onSettings(),
        (caller, address) -> {
          GroupSeek.Result result = groups.seek(caller, address, seek);
          return GroupView.of(result.group(), result.effect());
        });
  }

  @POST
  @Path("replay")
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(name = OpenApiRefusals.ALSO, value = "CONFLICT HISTORY_UNAVAILABLE RESOURCE_EXHAUSTED")
  @Operation(
      operationId = "replayEvents",
      summary = "Deliver up to 1000 finished events again, to this group only",
      description = "Selects the events by `positions`, or by `key` with `after` and `through`.")
  @APIResponse(
      responseCode = "200",
      description = "The number of replayed events",
      content = @Content(schema = @Schema(implementation = Replayed.class)))
  public Response replay(
      @BeanParam GroupCall call, @BeanParam Preconditions preconditions, ReplaySelection request) {
    return write(
        call,
        request,
        preconditions.onSettings(),
        (caller, address) -> groups.replay(caller, address, request));
  }

  @GET
  @Path("events/{position}")
  @Extension(name = OpenApiRefusals.ALSO, value = "HISTORY_UNAVAILABLE")
  @Operation(
      operationId = "getEventStatus",
      summary = "Show the state of an event in a consumer group")
  public EventStatus event(@BeanParam GroupCall call, @PathParam("position") String position) {
    return groups.status(
        call.caller(),
        call.address(),
        QueryNumbers.parse("position", position, 0, 1, Long.MAX_VALUE));
  }

  private Response change(
      GroupCall call,
      Record request,
      Precondition precondition,
      BiFunction<Caller, GroupAddress, GroupState> change) {
    return write(call, request, precondition, change.andThen(GroupView::of));
  }

  private Response write(
      GroupCall call,
      Record request,
      Precondition precondition,
      BiFunction<Caller, GroupAddress, Record> work) {
    GroupAddress address = call.address();
    return writes.run(
        call.facts().with(precondition),
        request,
        manager(address),
        () -> {
          groups.requireUnchanged(call.caller(), address, precondition);
          return Responses.json(200, work.apply(call.caller(), address));
        });
  }

  private static Long count(String parameter, String value) {
    return value == null ? null : QueryNumbers.parse(parameter, value, 0, 0, Long.MAX_VALUE);
  }

  private static AuthorizationCheck manager(GroupAddress address) {
    return (access, caller) -> {
      access.require(caller, Capability.GROUP_MANAGE, address);
      access.require(caller, Capability.TOPIC_READ, address.topic());
    };
  }

  private record Deletion(Long through, Long maxLostEvents, Long maxLostDeadLetters) {}

  private record Nothing() {}
}

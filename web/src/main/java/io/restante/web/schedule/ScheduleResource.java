package io.restante.web.schedule;

import io.restante.access.Capability;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.resource.ResourceLists;
import io.restante.engine.resource.UpsertResult;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.precondition.Precondition;
import io.restante.schedule.ScheduleAddress;
import io.restante.schedule.ScheduleChange;
import io.restante.schedule.ScheduleState;
import io.restante.scheduling.schedule.ScheduleAdministration;
import io.restante.scheduling.schedule.ScheduleItems;
import io.restante.scheduling.schedule.ScheduleList;
import io.restante.scheduling.schedule.TaggedSchedule;
import io.restante.web.call.Call;
import io.restante.web.call.ScheduleCall;
import io.restante.web.due.ItemRequest;
import io.restante.web.due.StateListParameters;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.BodyLimit;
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
import java.time.Clock;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that create, change, show, list, pause and delete schedules. */
@Path("/v1/domains/{domain}/schedules")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Schedules")
public class ScheduleResource {
  private static final int LIMIT = 6 << 20;

  @Inject private ScheduleAdministration administration;
  @Inject private ScheduleItems items;
  @Inject private TransactionRetry retry;
  @Inject private ResourceLists lists;
  @Inject private Writes writes;
  @Inject private Clock clock;

  /** The reason of a pause, at most 256 characters. It is stored unencrypted. */
  @Schema(name = "SchedulePauseRequest")
  public record PauseRequest(String note) {}

  @GET
  @Operation(
      operationId = "listSchedules",
      summary = "List the schedules that the caller may manage")
  public ScheduleView.Page list(@BeanParam Call call, @BeanParam StateListParameters parameters) {
    ScheduleList list = new ScheduleList(parameters.state(ScheduleState.class), clock.instant());
    return ScheduleView.Page.of(
        lists.page(call.caller(), list, parameters.of(call.domain())).map(ScheduleView::of));
  }

  @PUT
  @Path("{schedule}")
  @BodyLimit(LIMIT)
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(
      name = OpenApiRefusals.ALSO,
      value = "REVISION_CONFLICT ENVELOPE_TOO_LARGE UNSUPPORTED_CAPABILITY STORAGE_DAMAGED")
  @Operation(
      operationId = "putSchedule",
      summary = "Create or change a schedule",
      description =
          "An absent field keeps its value. From then on, the schedule sends as the caller.")
  @APIResponse(
      responseCode = "200",
      description = "Changed, or a dry run",
      content = @Content(schema = @Schema(implementation = ScheduleView.class)))
  @APIResponse(
      responseCode = "201",
      description = "Created",
      content = @Content(schema = @Schema(implementation = ScheduleView.class)))
  public Response put(
      @BeanParam ScheduleCall call,
      @Parameter(description = "Stores nothing") @QueryParam("dryRun") @DefaultValue("false")
          boolean dryRun,
      @BeanParam Preconditions preconditions,
      ScheduleRequest request) {
    ScheduleAddress address = call.address();
    boolean hasEtag = preconditions.hasEtag();
    Precondition precondition = hasEtag ? preconditions.onSettings() : Precondition.NONE;
    Put put = new Put(request.toChange(hasEtag ? null : preconditions.ifRevision()), dryRun);
    return writes.run(
        call.facts().with(precondition),
        put,
        manager(address),
        () -> {
          UpsertResult<TaggedSchedule> change =
              administration.put(call.caller(), address, put.change(), put.dryRun(), precondition);
          return Responses.json(change.created() ? 201 : 200, ScheduleView.of(change.state()));
        });
  }

  @GET
  @Path("{schedule}")
  @Operation(operationId = "getSchedule", summary = "Show a schedule")
  public ScheduleView get(@BeanParam ScheduleCall call) {
    return ScheduleView.of(retry.call(() -> administration.get(call.caller(), call.address())));
  }

  @GET
  @Path("{schedule}/item")
  @Extension(name = OpenApiRefusals.ALSO, value = "STORAGE_DAMAGED")
  @Operation(
      operationId = "getScheduleItem",
      summary = "Show the item that a schedule sends",
      description = "Also needs the grant to read the content of the target. The read is audited.")
  public ItemRequest item(@BeanParam ScheduleCall call) {
    return ItemRequest.of(retry.call(() -> items.read(call.caller(), call.address())));
  }

  @DELETE
  @Path("{schedule}")
  @Operation(operationId = "deleteSchedule", summary = "Delete a schedule and its history")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Deleted")
  public Response delete(@BeanParam ScheduleCall call, @BeanParam Preconditions preconditions) {
    ScheduleAddress address = call.address();
    Precondition precondition =
        preconditions
            .revision()
            .map(revision -> new Precondition(revision.toString()))
            .orElseGet(preconditions::onSettings);
    return writes.run(
        call.facts().with(precondition),
        manager(address),
        () -> administration.delete(call.caller(), address, precondition));
  }

  @POST
  @Path("{schedule}/pause")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "pauseSchedule",
      summary = "Pause a schedule",
      description = "Occurrences that become due in the pause are skipped. Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The paused schedule",
      content = @Content(schema = @Schema(implementation = ScheduleView.class)))
  public Response pause(@BeanParam ScheduleCall call, PauseRequest request) {
    ScheduleAddress address = call.address();
    return writes.run(
        call.facts(),
        request,
        manager(address),
        () ->
            Responses.json(
                200,
                ScheduleView.of(administration.pause(call.caller(), address, request.note()))));
  }

  @POST
  @Path("{schedule}/resume")
  @Operation(
      operationId = "resumeSchedule",
      summary = "Resume a paused schedule",
      description = "Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The resumed schedule",
      content = @Content(schema = @Schema(implementation = ScheduleView.class)))
  public Response resume(@BeanParam ScheduleCall call) {
    ScheduleAddress address = call.address();
    return writes.run(
        call.facts(),
        address,
        manager(address),
        () -> Responses.json(200, ScheduleView.of(administration.resume(call.caller(), address))));
  }

  static AuthorizationCheck manager(ScheduleAddress schedule) {
    return AuthorizationCheck.on(schedule, Capability.SCHEDULE_MANAGE);
  }

  private record Put(ScheduleChange change, boolean dryRun) {}
}

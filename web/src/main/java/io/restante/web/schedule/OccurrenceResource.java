package io.restante.web.schedule;

import io.restante.platform.precondition.Precondition;
import io.restante.schedule.Occurrence;
import io.restante.schedule.ScheduleAddress;
import io.restante.schedule.Schedules;
import io.restante.scheduling.schedule.Backfill;
import io.restante.scheduling.schedule.HistoryEntry;
import io.restante.scheduling.schedule.HistoryQuery;
import io.restante.scheduling.schedule.ScheduleHistory;
import io.restante.scheduling.schedule.UnplannedSends;
import io.restante.web.call.ScheduleCall;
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
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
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

/** Routes that show the future and past occurrences of a schedule, and send outside its plan. */
@Path("/v1/domains/{domain}/schedules")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Schedules")
public class OccurrenceResource {
  private static final String REFUSALS =
      "RESOURCE_EXHAUSTED MAILBOX_FULL DISPATCH_PAUSED RECOVERY_REQUIRED STORAGE_DAMAGED";

  @Inject private Schedules schedules;
  @Inject private ScheduleHistory history;
  @Inject private UnplannedSends sends;
  @Inject private Writes writes;

  @GET
  @Path("{schedule}/next")
  @Operation(
      operationId = "listNextOccurrences",
      summary = "Show the next occurrences of a schedule's plan")
  public OccurrenceView.Next next(
      @BeanParam ScheduleCall call,
      @Parameter(description = "A time, which is left out. Default: now") @QueryParam("after")
          String after,
      @Parameter(description = "1 to 100. Default: 10") @QueryParam("count") String count) {
    return new OccurrenceView.Next(
        OccurrenceView.of(
            schedules.next(
                call.caller(),
                call.address(),
                QueryValues.time("after", after),
                (int) QueryNumbers.parse("count", count, 10, 1, 100))));
  }

  @GET
  @Path("{schedule}/occurrences")
  @Operation(
      operationId = "listOccurrences",
      summary = "Show the occurrences that were sent or skipped, the newest first")
  public OccurrenceView.History occurrences(
      @BeanParam ScheduleCall call,
      @Parameter(description = "The earliest `dueAt`") @QueryParam("from") String from,
      @Parameter(description = "The first `dueAt` that is left out") @QueryParam("to") String to,
      @Parameter(
              description = "Only this outcome",
              schema = @Schema(implementation = HistoryEntry.Outcome.class))
          @QueryParam("outcome")
          String outcome,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit) {
    HistoryQuery query =
        new HistoryQuery(
            QueryValues.time("from", from),
            QueryValues.time("to", to),
            QueryValues.constant("outcome", outcome, HistoryEntry.Outcome.class),
            cursor,
            (int) QueryNumbers.parse("limit", limit, 50, 1, 100));
    return OccurrenceView.History.of(history.page(call.caller(), call.address(), query));
  }

  @POST
  @Path("{schedule}/run")
  @Extension(name = OpenApiRefusals.ALSO, value = REFUSALS)
  @Operation(
      operationId = "runSchedule",
      summary = "Send one occurrence now, in addition to the plan")
  @APIResponse(
      responseCode = "201",
      description = "Sent",
      content = @Content(schema = @Schema(implementation = OccurrenceView.Run.class)))
  public Response run(@BeanParam ScheduleCall call, @BeanParam Preconditions preconditions) {
    Precondition precondition = preconditions.onSettings();
    ScheduleAddress address = call.address();
    return writes.run(
        call.facts().with(precondition),
        address,
        ScheduleResource.manager(address),
        () -> {
          Occurrence run = sends.run(call.caller(), address, precondition);
          return Responses.json(
              201, new OccurrenceView.Run(run.dueAt().toInstant(), run.messageId()));
        });
  }

  @POST
  @Path("{schedule}/backfill")
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(name = OpenApiRefusals.ALSO, value = REFUSALS)
  @Operation(
      operationId = "backfillSchedule",
      summary = "Send past occurrences that were not sent",
      description = "Handles up to 10,000 occurrences, the oldest first. Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The numbers of sent and skipped occurrences",
      content = @Content(schema = @Schema(implementation = OccurrenceView.Backfilled.class)))
  public Response backfill(
      @BeanParam ScheduleCall call, @BeanParam Preconditions preconditions, Backfill request) {
    Precondition precondition = preconditions.onSettings();
    ScheduleAddress address = call.address();
    return writes.runInBatches(
        call.facts().with(precondition),
        request,
        ScheduleResource.manager(address),
        () -> history.backfill(call.caller(), address, request, precondition),
        result -> Responses.json(200, OccurrenceView.Backfilled.of(result)));
  }
}

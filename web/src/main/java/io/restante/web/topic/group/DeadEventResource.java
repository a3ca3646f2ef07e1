package io.restante.web.topic.group;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Identifiers;
import io.restante.identifier.Times;
import io.restante.topic.GroupAddress;
import io.restante.topic.group.administration.DeadEvents;
import io.restante.topic.group.store.DeadEvent;
import io.restante.topic.store.StoredEvent;
import io.restante.web.call.GroupCall;
import io.restante.web.error.ContentError;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.QueryNumbers;
import io.restante.web.topic.EventView;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes for the dead letters of a consumer group. */
@Path("/v1/domains/{domain}/topics/{topic}/groups/{group}/dead-letters")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Consumer groups")
public class DeadEventResource {
  private static final int MAX_EVENTS = 1_000;

  @Inject private DeadEvents events;
  @Inject private Writes writes;

  /** An event that failed for good. */
  @Schema(name = "DeadEvent")
  public record Item(
      long position,
      String eventId,
      String type,
      String key,
      String reason,
      String detail,
      int attempts,
      Instant firstSeen,
      Instant lastSeen,
      boolean redriven,
      EventView content,
      ContentError contentError) {
    private static Item of(DeadEvents.Item item) {
      DeadEvent dead = item.dead();
      // A lost event must not fail the other dead letters of its page.
      Optional<StoredEvent> event = Optional.ofNullable(item.event());
      return new Item(
          dead.position(),
          event.map(StoredEvent::eventId).orElse(""),
          event.map(StoredEvent::type).orElse(""),
          event.map(StoredEvent::key).orElse(null),
          dead.reason(),
          item.detail(),
          dead.attempts(),
          dead.firstAt(),
          dead.lastAt(),
          dead.redriven(),
          Optional.ofNullable(item.content())
              .map(RequestDecision::result)
              .map(EventView::of)
              .orElse(null),
          ContentError.of(item.content()));
    }
  }

  /** A page of dead letters. */
  @Schema(name = "DeadEventPage")
  public record Page(List<Item> deadLetters, boolean hasMore, String nextCursor) {}

  /**
   * Selects dead letters, either by their positions or by their reason.
   *
   * @param max the greatest number, 1 to 1000
   * @param lastSeenThrough events that became dead letters after this time stay
   */
  @Schema(name = "DeadEventSelection")
  public record Selection(
      List<Long> positions, String reason, Integer max, Instant lastSeenThrough) {
    private DeadEvents.Selection toSelection() {
      if (positions != null && (reason != null || max != null)) {
        throw new ValidationFailedException("positions", "exclude reason and max");
      }
      if (positions != null
          && (positions.size() > MAX_EVENTS
              || positions.stream().anyMatch(position -> position == null || position < 1))) {
        throw new ValidationFailedException(
            "positions", "must be at most " + MAX_EVENTS + " positions");
      }
      if (positions == null && (max == null || max < 1 || max > MAX_EVENTS)) {
        throw new ValidationFailedException("max", "must be 1 to " + MAX_EVENTS);
      }
      if (reason != null) {
        Identifiers.require("reason", reason);
      }
      return new DeadEvents.Selection(
          positions,
          reason,
          max == null ? MAX_EVENTS : max,
          Times.require("lastSeenThrough", lastSeenThrough));
    }
  }

  /** The number of redriven dead letters. */
  @Schema(name = "RedrivenEvents")
  public record Redriven(int redriven, boolean hasMore) {}

  /** The number of discarded dead letters. */
  @Schema(name = "DiscardedEvents")
  public record Discarded(int discarded, boolean hasMore) {}

  private interface Change {
    DeadEvents.Changed run(Caller caller, GroupAddress group, DeadEvents.Selection selection);
  }

  private interface View {
    Record of(DeadEvents.Changed changed);
  }

  @GET
  @Operation(operationId = "listDeadEvents", summary = "List the dead letters of a consumer group")
  public Page list(
      @BeanParam GroupCall call,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor,
      @Parameter(description = "Add the events. Needs the grant `topic:read` on the topic")
          @QueryParam("includeContent")
          @DefaultValue("false")
          boolean includeContent,
      @Parameter(description = "Only dead letters with this reason") @QueryParam("reason")
          String reason) {
    DeadEvents.Page page =
        events.list(
            call.caller(),
            call.address(),
            cursor,
            new DeadEvents.ListOptions(
                reason == null ? null : Identifiers.require("reason", reason),
                includeContent,
                (int) QueryNumbers.parse("limit", limit, 50, 1, 100)));
    return new Page(
        page.items().stream().map(Item::of).toList(), page.nextCursor() != null, page.nextCursor());
  }

  @POST
  @Path("redrive")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "redriveDeadEvents",
      summary = "Redrive dead letters",
      description = "The group gets these events again, with all their attempts.")
  @APIResponse(
      responseCode = "200",
      description = "The number of redriven events",
      content = @Content(schema = @Schema(implementation = Redriven.class)))
  public Response redrive(@BeanParam GroupCall call, Selection request) {
    return change(
        call,
        request,
        events::redrive,
        changed -> new Redriven(changed.events(), changed.hasMore()));
  }

  @POST
  @Path("discard")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "discardDeadEvents",
      summary = "Discard dead letters",
      description = "The group has finished these events, and does not get them again.")
  @APIResponse(
      responseCode = "200",
      description = "The number of discarded events",
      content = @Content(schema = @Schema(implementation = Discarded.class)))
  public Response discard(@BeanParam GroupCall call, Selection request) {
    return change(
        call,
        request,
        events::discard,
        changed -> new Discarded(changed.events(), changed.hasMore()));
  }

  private Response change(GroupCall call, Selection request, Change change, View view) {
    GroupAddress address = call.address();
    DeadEvents.Selection selection = request.toSelection();
    return writes.run(
        call.facts(),
        request,
        AuthorizationCheck.on(address, Capability.DEADLETTER_REDRIVE),
        () -> Responses.json(200, view.of(change.run(call.caller(), address, selection))));
  }
}

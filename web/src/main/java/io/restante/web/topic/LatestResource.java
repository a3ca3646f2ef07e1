package io.restante.web.topic;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.idempotency.StoredAnswer;
import io.restante.topic.EventQuery;
import io.restante.topic.TopicAddress;
import io.restante.topic.administration.TopicAdministration;
import io.restante.topic.service.LatestReader;
import io.restante.web.call.TopicCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.QueryNumbers;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes for the removed events that a topic keeps as the latest of their keys. */
@Path("/v1/domains/{domain}/topics/{topic}/latest")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Events")
public class LatestResource {

  @Inject private LatestReader reader;
  @Inject private TopicAdministration topics;
  @Inject private Writes writes;

  /**
   * A page of latest events.
   *
   * @param through the events of the topic after this position complete the state
   */
  public record LatestPage(
      List<EventView> events, long through, boolean hasMore, String nextCursor) {}

  @GET
  @Extension(
      name = OpenApiRefusals.ALSO,
      value = "UNSUPPORTED_CAPABILITY HISTORY_UNAVAILABLE STORAGE_DAMAGED OVERLOADED")
  @Operation(
      operationId = "readLatestEvents",
      summary = "Read the last removed event of each key",
      description =
          "Needs a topic with `latestPerKey`. All pages, followed by the events of the topic"
              + " after `through`, are the state of all keys.")
  public LatestPage read(
      @BeanParam TopicCall call,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor,
      @Parameter(description = "1 to 1000. Default: 100") @QueryParam("limit") String limit,
      @Parameter(
              description =
                  "Continues with the retained events, so that no removal interrupts the pass")
          @QueryParam("withRetained")
          @DefaultValue("false")
          boolean withRetained) {
    Caller caller = call.caller();
    TopicAddress address = call.address();
    int size =
        (int) QueryNumbers.parse("limit", limit, EventQuery.DEFAULT_LIMIT, 1, EventQuery.MAX_LIMIT);
    LatestReader.Page page =
        withRetained
            ? reader.pageWithRetained(caller, address, cursor, size)
            : reader.page(caller, address, cursor, size);
    return new LatestPage(
        page.events().stream().map(EventView::of).toList(),
        page.through(),
        page.hasMore(),
        page.nextCursor());
  }

  @DELETE
  @Path("{key}")
  @Extension(name = OpenApiRefusals.ALSO, value = "UNSUPPORTED_CAPABILITY")
  @Operation(
      operationId = "deleteLatestEvent",
      summary = "Delete the last removed event of a key",
      description = "Events of the key that are still in the topic stay there.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "Deleted")
  public Response delete(@BeanParam TopicCall call, @PathParam("key") String key) {
    TopicAddress address = call.address();
    return writes.run(
        call.facts(),
        new Deletion(key),
        AuthorizationCheck.on(address, Capability.TOPIC_MANAGE),
        () -> {
          topics.deleteLatest(call.caller(), address, key);
          return new StoredAnswer(Response.Status.NO_CONTENT.getStatusCode(), null);
        });
  }

  private record Deletion(String key) {}
}

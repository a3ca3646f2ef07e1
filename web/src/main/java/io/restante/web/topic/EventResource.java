package io.restante.web.topic;

import io.restante.access.Caller;
import io.restante.engine.resource.CursorCodec;
import io.restante.topic.EventQuery;
import io.restante.topic.TopicAddress;
import io.restante.topic.service.TopicService;
import io.restante.web.call.TopicCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.request.Authentication;
import io.restante.web.request.ChecksAfterRead;
import io.restante.web.request.QueryNumbers;
import io.restante.web.topic.cloudevents.CloudEvent;
import io.restante.web.topic.cloudevents.CloudEventPage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.headers.Header;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that read events. They change nothing. */
@Path("/v1/domains/{domain}/topics/{topic}/events")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Events")
public class EventResource {
  @Inject private TopicService topics;
  @Inject private CursorCodec cursors;
  @Inject private Authentication authentication;

  @GET
  @ChecksAfterRead
  @Produces({MediaType.APPLICATION_JSON, CloudEvent.BATCH})
  @Extension(
      name = OpenApiRefusals.ALSO,
      value = "HISTORY_UNAVAILABLE REVISION_CONFLICT STORAGE_DAMAGED OVERLOADED")
  @Operation(
      operationId = "readEvents",
      summary = "Read a page of events, oldest first",
      description =
          "Begins with the first retained event, or where `after`, `from` or `cursor` says. If"
              + " there is no event, the request waits up to `waitSeconds` for one. If events are"
              + " large, or few have the `type`, a page may be shorter than `limit`.")
  @APIResponse(
      responseCode = "200",
      description = "The page, in the form that Accept prefers",
      headers = {
        @Header(
            name = HttpHeaders.LINK,
            description = "With CloudEvents: the next page",
            schema = @Schema(type = SchemaType.STRING)),
        @Header(
            name = CloudEventPage.HAS_MORE,
            description = "With CloudEvents: `hasMore`",
            schema = @Schema(type = SchemaType.BOOLEAN))
      },
      content = {
        @Content(
            mediaType = MediaType.APPLICATION_JSON,
            schema = @Schema(implementation = EventView.Page.class)),
        @Content(
            mediaType = CloudEvent.BATCH,
            schema = @Schema(type = SchemaType.ARRAY, implementation = Object.class))
      })
  public CompletionStage<Response> read(
      @BeanParam TopicCall call,
      @BeanParam EventParameters parameters,
      @Context HttpHeaders headers) {
    Caller caller = call.caller();
    TopicAddress address = call.address();
    Runnable token = authentication.tokenCheck(call.http());
    boolean cloudEvents = CloudEventPage.isPreferred(headers);
    String path =
        "%s/v1/domains/%s/%s/events?"
            .formatted(call.http().getContextPath(), call.domain(), address.resource());
    return topics.asReader(
        caller,
        address,
        topic -> {
          // The id is part of it, because a topic that is created again has other events.
          String list = "%s/%s#%d".formatted(address.domain(), address.resource(), topic.id());
          EventQuery query = parameters.query(cursor -> cursors.decrypt(list, cursor));
          return topics
              .read(caller, address, query, parameters.waiting(), token)
              .thenApply(
                  page -> {
                    String next = cursors.encrypt(list, page.position());
                    return cloudEvents
                        ? CloudEventPage.response(address, page, path + parameters.continueAt(next))
                        : Response.ok(
                                EventView.Page.of(page, next), MediaType.APPLICATION_JSON_TYPE)
                            .build();
                  });
        });
  }

  @GET
  @Path("{position}")
  @Extension(name = OpenApiRefusals.ALSO, value = "HISTORY_UNAVAILABLE STORAGE_DAMAGED")
  @Operation(operationId = "getEvent", summary = "Read one event")
  public EventView event(@BeanParam TopicCall call, @PathParam("position") String position) {
    return EventView.of(
        topics.event(
            call.caller(),
            call.address(),
            QueryNumbers.parse("position", position, 0, 1, Long.MAX_VALUE)));
  }
}

package io.restante.web.webhook;

import io.restante.access.Caller;
import io.restante.delivery.webhook.MailWatchService;
import io.restante.web.call.MailboxCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.stream.EventStreams;
import io.restante.web.stream.Heartbeat;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.sse.OutboundSseEvent;
import jakarta.ws.rs.sse.Sse;
import jakarta.ws.rs.sse.SseEventSink;
import java.time.Duration;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that notifies a receiver of new mail while it is connected. */
@Path("/v1/domains/{domain}/mailboxes/{mailbox}/events")
@ApplicationScoped
@Tag(name = "Webhooks")
public class MailEventResource {
  /** The time after which a client reconnects if its connection broke. */
  private static final long RETRY_MILLIS = 3_000;

  /** The time between two events. One event announces all mail that arrived in this time. */
  private static final Duration PAUSE = Duration.ofMillis(100);

  @Inject private MailWatchService watches;
  @Inject private EventStreams streams;

  @GET
  @Produces(MediaType.SERVER_SENT_EVENTS)
  @Extension(name = OpenApiRefusals.ALSO, value = "RESOURCE_EXHAUSTED OVERLOADED")
  @Operation(
      operationId = "streamMailNotifications",
      summary = "Stream an event whenever a mailbox may have new envelopes",
      description =
          "Server-sent events. An event `mail` has no content: pull when it arrives, and after"
              + " each connect. Comments are heartbeats. The stream ends when the caller may no"
              + " longer receive from the mailbox, or when the node stops.")
  @APIResponse(
      responseCode = "200",
      description = "The event stream",
      content =
          @Content(
              mediaType = MediaType.SERVER_SENT_EVENTS,
              schema = @Schema(implementation = String.class)))
  public void listen(@BeanParam MailboxCall call, @Context SseEventSink sink, @Context Sse sse) {
    Caller caller = call.caller();
    streams.begin(call.http(), sink, sse, () -> source(watches.open(caller, call.address()), sse));
  }

  private static EventStreams.Source source(MailWatchService.Watch watch, Sse sse) {
    return client -> watch.next(client).thenApply(hasNewMail -> page(hasNewMail, sse));
  }

  private static EventStreams.Page page(boolean hasNewMail, Sse sse) {
    if (!hasNewMail) {
      return new EventStreams.Page(List.of(), Heartbeat.WITHOUT_ID, Duration.ZERO);
    }
    OutboundSseEvent mail =
        sse.newEventBuilder().name("mail").reconnectDelay(RETRY_MILLIS).data("{}").build();
    return new EventStreams.Page(List.of(mail), Heartbeat.WITHOUT_ID, PAUSE);
  }
}

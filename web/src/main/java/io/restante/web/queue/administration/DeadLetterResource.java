package io.restante.web.queue.administration;

import io.restante.access.Caller;
import io.restante.engine.resource.CursorCodec;
import io.restante.error.ValidationFailedException;
import io.restante.queue.QueueAddress;
import io.restante.queue.administration.MessageAdministration;
import io.restante.queue.administration.MessageAdministration.ContentOptions;
import io.restante.queue.administration.MessageAdministration.ContentPage;
import io.restante.queue.administration.MessagePage;
import io.restante.web.call.QueueCall;
import io.restante.web.request.QueryNumbers;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that lists the dead letters of a queue. */
@Path("/v1/domains/{domain}/queues/{queue}/dead-letters")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Dead letters")
public class DeadLetterResource {
  @Inject private MessageAdministration messages;
  @Inject private CursorCodec cursors;

  @GET
  @Operation(
      operationId = "listDeadLetters",
      summary = "List the dead letters of a queue in the order in which they were parked")
  public DeadLetterView.Page list(
      @BeanParam QueueCall call,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit,
      @Parameter(description = "Add the messages that wait for room among the dead letters")
          @QueryParam("includePending")
          @DefaultValue("false")
          boolean includePending,
      @Parameter(
              description =
                  "Add the content, and list in the order of the sends. Needs the grant"
                      + " `queue:read`, and is audited for each dead letter")
          @QueryParam("includeContent")
          @DefaultValue("false")
          boolean includeContent,
      @Parameter(description = "With `includeContent`: only dead letters with this reason")
          @QueryParam("reason")
          String reason) {
    Caller caller = call.caller();
    QueueAddress address = call.address();
    // The two orders have different positions, so the cursor of one does not fit the other.
    String resource =
        call.domain()
            + "/"
            + address.resource()
            + (includeContent
                ? "/dead-letters/content#" + messages.requireContentReader(caller, address)
                : "/dead-letters#" + messages.requireReader(caller, address));
    long after = cursor == null ? 0 : cursors.decrypt(resource, cursor, caller);
    int most = (int) QueryNumbers.parse("limit", limit, 50, 1, 100);
    if (includeContent) {
      ContentPage read =
          messages.deadLettersWithContent(
              caller, address, new ContentOptions(reason, includePending, most), after);
      return DeadLetterView.Page.of(read, cursors.encrypt(resource, read.page().position()));
    }
    if (reason != null) {
      throw new ValidationFailedException("reason", "needs includeContent=true");
    }
    MessagePage page = messages.deadLetters(caller, address, after, most, includePending);
    return DeadLetterView.Page.of(page, cursors.encrypt(resource, page.position()));
  }
}

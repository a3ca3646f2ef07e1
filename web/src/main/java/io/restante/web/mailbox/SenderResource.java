package io.restante.web.mailbox;

import io.restante.access.Capability;
import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.administration.SenderDiscard;
import io.restante.mailbox.administration.SenderList;
import io.restante.platform.precondition.Precondition;
import io.restante.web.call.MailboxCall;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Limited;
import io.restante.web.request.Preconditions;
import io.restante.web.request.QueryNumbers;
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
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that show who fills a mailbox, and that discard the envelopes of a sender. */
@Path("/v1/domains/{domain}/mailboxes/{mailbox}/senders")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Mailboxes")
public class SenderResource {
  @Inject private SenderList senders;
  @Inject private SenderDiscard discards;
  @Inject private Writes writes;

  @GET
  @Operation(
      operationId = "listSenders",
      summary = "List the senders of the pending envelopes, the largest first",
      description =
          "Each page adds up all envelopes of the mailbox. Only administrators get names.")
  public SenderView.Page list(
      @BeanParam MailboxCall call,
      @Parameter(description = "Only the sender with this id") @QueryParam("sender") String sender,
      @Parameter(description = "`pendingCount` or `pendingBytes`. Default: `pendingCount`")
          @QueryParam("sort")
          String sort,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit) {
    SenderList.Query query =
        new SenderList.Query(
            sender, sort, cursor, (int) QueryNumbers.parse("limit", limit, 50, 1, 100));
    return SenderView.Page.of(senders.page(call.caller(), call.address(), query));
  }

  @POST
  @Path("discard")
  @Consumes(MediaType.APPLICATION_JSON)
  @Operation(
      operationId = "discardEnvelopesOfSender",
      summary = "Discard the envelopes of a sender up to a sequence",
      description =
          "This cannot be undone, and needs the grant `admin`. A request discards up to 500"
              + " envelopes, oldest first. Continue while `hasMore` is true. Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The result of this batch",
      content = @Content(schema = @Schema(implementation = SenderView.Discarded.class)))
  public Response discard(
      @BeanParam MailboxCall call,
      @BeanParam Preconditions preconditions,
      SenderView.DiscardRequest request) {
    Precondition precondition = preconditions.onSettings();
    MailboxAddress address = call.address();
    DiscardReason reason =
        Objects.requireNonNullElse(request.reason(), DiscardReason.POLICY_REJECTED);
    return writes.run(
        call.facts().with(precondition),
        request,
        AuthorizationCheck.on(address, Capability.ADMIN),
        () -> {
          SenderDiscard.Batch batch =
              discards.discard(call.caller(), address, request.toSelection(precondition), reason);
          return Responses.json(200, SenderView.Discarded.of(batch));
        });
  }
}

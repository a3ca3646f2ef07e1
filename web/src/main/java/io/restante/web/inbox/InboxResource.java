package io.restante.web.inbox;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.resource.CursorCodec;
import io.restante.inbox.DeadLetterPage;
import io.restante.inbox.DeadLetterQuery;
import io.restante.inbox.InboxPurgeRequest;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import io.restante.inbox.OpenMessagePage;
import io.restante.inbox.OpenMessageQuery;
import io.restante.inbox.service.InboxOperation;
import io.restante.web.call.Call;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Limited;
import io.restante.web.request.QueryNumbers;
import io.restante.web.request.QueryValues;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that show, retry and delete the inbox records of a scope. */
@Path("/v1/domains/{domain}/inbox/{scope}")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Inbox")
public class InboxResource {
  @Inject private InboxOperation inbox;
  @Inject private CursorCodec cursors;
  @Inject private Writes writes;

  @GET
  @Path("dead")
  @Operation(
      operationId = "listDeadInboxMessages",
      summary = "List the dead messages of a scope, by the time at which they died, oldest first")
  public InboxView.Page dead(
      @BeanParam Call call,
      @PathParam("scope") String scope,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor,
      @Parameter(description = "1 to 1000. Default: 100") @QueryParam("limit") String limit,
      @Parameter(description = "Only messages of this type") @QueryParam("type") String type,
      @Parameter(description = "Only messages that died before this time") @QueryParam("before")
          String before) {
    Caller caller = call.caller();
    InboxScope wanted = new InboxScope(call.domain(), scope);
    String resource = call.domain() + "/" + wanted.resource() + "/dead";
    DeadLetterPage page =
        inbox.page(
            caller,
            new DeadLetterQuery(
                wanted,
                cursor == null ? null : position(cursors.decryptText(resource, cursor, caller)),
                limit(limit, DeadLetterQuery.DEFAULT_LIMIT, DeadLetterQuery.MAX_LIMIT),
                type,
                QueryValues.time("before", before)));
    return InboxView.Page.of(
        page,
        page.position() == null ? null : cursors.encryptText(resource, text(page.position())));
  }

  @GET
  @Path("open")
  @Operation(
      operationId = "listOpenInboxMessages",
      summary = "List the open messages of a scope, by id",
      description =
          "Open messages are neither completed nor dead: their last attempt failed, or their"
              + " consumer committed without completing them.")
  public InboxView.Page open(
      @BeanParam Call call,
      @PathParam("scope") String scope,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor,
      @Parameter(description = "1 to 1000. Default: 100") @QueryParam("limit") String limit,
      @Parameter(description = "Only messages whose record last changed before this time")
          @QueryParam("before")
          String before) {
    Caller caller = call.caller();
    InboxScope wanted = new InboxScope(call.domain(), scope);
    String resource = call.domain() + "/" + wanted.resource() + "/open";
    OpenMessagePage page =
        inbox.page(
            caller,
            new OpenMessageQuery(
                wanted,
                cursor == null ? null : new MessageId(cursors.decryptText(resource, cursor)),
                limit(limit, OpenMessageQuery.DEFAULT_LIMIT, OpenMessageQuery.MAX_LIMIT),
                QueryValues.time("before", before)));
    return InboxView.Page.of(
        page,
        page.position() == null ? null : cursors.encryptText(resource, page.position().value()));
  }

  @POST
  @Path("dead/retry")
  @Operation(
      operationId = "retryInboxMessages",
      summary = "Reset dead messages, as if they had never failed",
      description = "This delivers no message. Replay the messages at the broker afterwards.")
  @APIResponse(
      responseCode = "200",
      description = "The ids of the messages that were dead",
      content = @Content(schema = @Schema(implementation = InboxView.Changed.class)))
  public Response retry(
      @BeanParam Call call, @PathParam("scope") String scope, InboxIdsRequest request) {
    return change(call, scope, request, inbox::retry);
  }

  @POST
  @Path("dead/purge")
  @Operation(
      operationId = "purgeDeadInboxMessages",
      summary = "Delete the records of dead messages",
      description = "If such a message is delivered again, it counts as new.")
  @APIResponse(
      responseCode = "200",
      description = "The ids of the messages that were dead",
      content = @Content(schema = @Schema(implementation = InboxView.Changed.class)))
  public Response purgeDead(
      @BeanParam Call call, @PathParam("scope") String scope, InboxIdsRequest request) {
    return change(call, scope, request, inbox::purge);
  }

  @GET
  @Path("messages/{messageId}")
  @Operation(operationId = "getInboxMessage", summary = "Show the record of a message")
  public InboxView get(
      @BeanParam Call call,
      @PathParam("scope") String scope,
      @PathParam("messageId") String messageId) {
    return InboxView.of(
        inbox.get(call.caller(), new InboxScope(call.domain(), scope), new MessageId(messageId)));
  }

  @POST
  @Path("purge")
  @Operation(
      operationId = "purgeInbox",
      summary = "Delete old records of a scope",
      description =
          "Deletes up to `limit` records of each kind. If a number in the response is the limit,"
              + " repeat the request. Safe to repeat.")
  @APIResponse(
      responseCode = "200",
      description = "The number of deleted records of each kind",
      content = @Content(schema = @Schema(implementation = InboxView.Purged.class)))
  public Response purge(
      @BeanParam Call call, @PathParam("scope") String scope, InboxPurgeForm form) {
    InboxPurgeRequest request = form.request(new InboxScope(call.domain(), scope));
    return writes.runInBatches(
        call.facts(),
        form,
        AuthorizationCheck.on(request.scope(), Capability.INBOX_OPERATE),
        () -> inbox.purge(call.caller(), request),
        report -> {
          inbox.recordPurge(call.caller(), request.scope(), report);
          return Responses.json(200, InboxView.Purged.of(report));
        });
  }

  private Response change(Call call, String scope, InboxIdsRequest request, Act act) {
    InboxScope of = new InboxScope(call.domain(), scope);
    List<MessageId> ids = request.messageIds();
    return writes.run(
        call.facts(),
        request,
        AuthorizationCheck.on(of, Capability.INBOX_OPERATE),
        () -> Responses.json(200, InboxView.Changed.of(act.on(call.caller(), of, ids))));
  }

  private static String text(DeadLetterQuery.Position position) {
    return position.deadAt() + " " + position.id().value();
  }

  private static DeadLetterQuery.Position position(String text) {
    int space = text.indexOf(' ');
    return new DeadLetterQuery.Position(
        Instant.parse(text.substring(0, space)), new MessageId(text.substring(space + 1)));
  }

  private static int limit(String text, int otherwise, int max) {
    return (int) QueryNumbers.parse("limit", text, otherwise, 1, max);
  }

  private interface Act {
    List<MessageId> on(Caller caller, InboxScope scope, List<MessageId> ids);
  }
}

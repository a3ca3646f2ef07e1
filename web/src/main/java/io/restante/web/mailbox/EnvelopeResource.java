package io.restante.web.mailbox;

import io.restante.access.Caller;
import io.restante.access.service.AccessRecheck;
import io.restante.engine.resource.CursorCodec;
import io.restante.error.NotFoundException;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.administration.EnvelopeInspection;
import io.restante.mailbox.service.EnvelopeService;
import io.restante.mailbox.service.EnvelopeStatusReader;
import io.restante.platform.flush.FlushBarrier;
import io.restante.web.call.MailboxCall;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.request.Authentication;
import io.restante.web.request.ChecksAfterRead;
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
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes that read envelopes. They change nothing. */
@Path("/v1/domains/{domain}/mailboxes/{mailbox}/envelopes")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Envelopes")
public class EnvelopeResource {
  private static final int MAX_WAIT_SECONDS = 25;

  @Inject private EnvelopeService envelopes;
  @Inject private EnvelopeInspection inspection;
  @Inject private EnvelopeStatusReader statuses;
  @Inject private CursorCodec cursors;
  @Inject private Authentication authentication;
  @Inject private FlushBarrier barrier;

  @GET
  @ChecksAfterRead
  @Extension(name = OpenApiRefusals.ALSO, value = "STORAGE_DAMAGED OVERLOADED")
  @Operation(
      operationId = "pullEnvelopes",
      summary = "Pull a page of pending envelopes, oldest first",
      description =
          "Continue with `cursor` or `after`, not both. If there is no envelope, the request waits"
              + " up to `waitSeconds` for one. If bodies are large, a page may be shorter than"
              + " `limit`.")
  public CompletionStage<EnvelopeView.Page> pull(
      @BeanParam MailboxCall call,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor,
      @Parameter(description = "Only envelopes after this sequence") @QueryParam("after")
          String after,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit,
      @Parameter(description = "Only envelopes of the sender with this principal id")
          @QueryParam("sender")
          String sender,
      @Parameter(description = "0 to 25. Default: 0") @QueryParam("waitSeconds") String waitSeconds,
      @Parameter(
              description =
                  "If false, the envelopes have `bodyBytes` and `damaged` in place of `body`."
                      + " Then the request needs `mailbox:manage` or `mailbox:inspect`, and cannot"
                      + " wait")
          @QueryParam("content")
          @DefaultValue("true")
          boolean content) {
    Caller caller = call.caller();
    MailboxAddress address = call.address();
    if (cursor != null && after != null) {
      throw new ValidationFailedException("after", "must be absent if cursor is present");
    }
    Runnable token = authentication.tokenCheck(call.http());
    if (!content) {
      String list = list(address, inspection.require(caller, address));
      PullQuery query = new PullQuery(address, position(list, cursor, after), limit(limit), sender);
      if (waitSeconds != null) {
        throw new ValidationFailedException("waitSeconds", "must be absent if content is false");
      }
      EnvelopeInspection.Page page = barrier.read(() -> inspection.page(caller, query));
      AccessRecheck.run(token, () -> inspection.require(caller, address));
      return CompletableFuture.completedStage(
          EnvelopeView.Page.of(page, cursors.encrypt(list, page.position())));
    }
    return envelopes.asReceiver(
        caller,
        address,
        mailbox -> {
          String list = caller.principalId() + " " + list(address, mailbox.id());
          // A released envelope keeps its sequence, so a cursor from before a release begins again.
          long position =
              cursor == null
                  ? sequence(after)
                  : cursors.decryptInGeneration(list, mailbox.releases(), cursor);
          PullQuery query = new PullQuery(address, position, limit(limit), sender);
          Duration wait =
              Duration.ofSeconds(
                  QueryNumbers.parse("waitSeconds", waitSeconds, 0, 0, MAX_WAIT_SECONDS));
          return envelopes
              .pull(caller, query, wait, token)
              .thenApply(
                  page ->
                      EnvelopeView.Page.of(
                          page,
                          cursors.encryptInGeneration(list, mailbox.releases(), page.position())));
        });
  }

  @GET
  @Path("count")
  @Operation(
      operationId = "countEnvelopes",
      summary = "Count the pending envelopes",
      description = "Reads no bodies.")
  public EnvelopeView.Count count(
      @BeanParam MailboxCall call,
      @Parameter(description = "Only envelopes of the sender with this principal id")
          @QueryParam("sender")
          String sender) {
    return new EnvelopeView.Count(envelopes.count(call.caller(), call.address(), sender));
  }

  @GET
  @Path("status")
  @Operation(
      operationId = "getEnvelopeStatus",
      summary = "Show what became of an envelope",
      description =
          "Needs `mailbox:inspect`. With only `mailbox:submit`, you find those of your own"
              + " envelopes that have `outcomeVisible`. All others are `NOT_FOUND`.")
  public EnvelopeStatusView status(
      @BeanParam MailboxCall call,
      @Parameter(description = "The id that the sender gave the envelope", required = true)
          @QueryParam("messageId")
          String messageId,
      @Parameter(description = "The principal id of the sender. Default: your own")
          @QueryParam("sender")
          String sender) {
    return statuses
        .find(call.caller(), call.address(), messageId, sender)
        .map(EnvelopeStatusView::of)
        .orElseThrow(NotFoundException::new);
  }

  /**
   * Returns the list to which cursors belong. Those of pulls also belong to one receiver. The list
   * has the id of the mailbox, because the name can be used again after an erasure or a restore.
   */
  private static String list(MailboxAddress address, long mailboxId) {
    return address.domain() + "/" + address.resource() + "#" + mailboxId;
  }

  private long position(String list, String cursor, String after) {
    return cursor == null ? sequence(after) : cursors.decrypt(list, cursor);
  }

  private static long sequence(String after) {
    return QueryNumbers.parse("after", after, 0, 0, Long.MAX_VALUE);
  }

  private static int limit(String limit) {
    return (int)
        QueryNumbers.parse("limit", limit, PullQuery.DEFAULT_LIMIT, 1, PullQuery.MAX_LIMIT);
  }
}

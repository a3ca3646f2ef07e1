package io.restante.web.mailbox;

import io.restante.mailbox.ListedEnvelope;
import io.restante.mailbox.PendingListPage;
import io.restante.mailbox.PendingListQuery;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.service.PendingEnvelopeList;
import io.restante.web.call.Call;
import io.restante.web.request.QueryNumbers;
import io.restante.web.request.QueryValues;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that lists the pending envelopes of a domain. */
@Path("/v1/domains/{domain}/pending-envelopes")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Envelopes")
public class PendingEnvelopeResource {
  @Inject private PendingEnvelopeList pending;

  /** A pending envelope, without its body. */
  @Schema(name = "ListedEnvelope")
  public record PendingItem(
      String mailbox,
      String sender,
      String messageId,
      long sequence,
      Instant acceptedAt,
      Instant expiresAt,
      Instant lastSeenAt) {
    private static PendingItem of(ListedEnvelope envelope) {
      return new PendingItem(
          envelope.mailbox(),
          envelope.sender(),
          envelope.messageId(),
          envelope.sequence(),
          envelope.acceptedAt(),
          envelope.expiresAt(),
          envelope.lastSeenAt());
    }
  }

  /** A page without a total, because a count would read all envelopes. */
  @Schema(name = "PendingEnvelopePage")
  public record PendingPage(List<PendingItem> envelopes, boolean hasMore, String nextCursor) {}

  @GET
  @Operation(
      operationId = "listPendingEnvelopes",
      summary = "List the pending envelopes of the mailboxes that the caller may inspect",
      description =
          "The order is by mailbox, and then by sequence. A request examines about 10,000 rows, so"
              + " a page with `hasMore` can be empty.")
  public PendingPage list(
      @BeanParam Call call,
      @Parameter(description = "Only envelopes that were accepted before this time")
          @QueryParam("acceptedBefore")
          String acceptedBefore,
      @Parameter(description = "Only mailboxes whose names have this prefix")
          @QueryParam("prefix")
          @DefaultValue("")
          String prefix,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor) {
    int size =
        (int) QueryNumbers.parse("limit", limit, PullQuery.DEFAULT_LIMIT, 1, PullQuery.MAX_LIMIT);
    Instant before = QueryValues.time("acceptedBefore", acceptedBefore);
    PendingListPage page =
        pending.page(
            call.caller(), new PendingListQuery(call.domain(), before, prefix, cursor, size));
    return new PendingPage(
        page.envelopes().stream().map(PendingItem::of).toList(), page.hasMore(), page.nextCursor());
  }
}

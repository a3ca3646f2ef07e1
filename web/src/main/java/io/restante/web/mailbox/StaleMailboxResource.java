package io.restante.web.mailbox;

import io.restante.engine.resource.ResourceQuery;
import io.restante.error.ValidationFailedException;
import io.restante.mailbox.administration.ListedMailbox;
import io.restante.mailbox.administration.ScannedPage;
import io.restante.mailbox.administration.StaleMailboxes;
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
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that lists mailboxes by the time at which their receiver was last seen. */
@Path("/v1/domains/{domain}/stale-mailboxes")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Mailboxes")
public class StaleMailboxResource {
  @Inject private StaleMailboxes stale;

  /** A page without a total, because a count would read all mailboxes. */
  @Schema(name = "StaleMailboxPage")
  public record StalePage(List<MailboxView> mailboxes, boolean hasMore, String nextCursor) {}

  @GET
  @Operation(
      operationId = "listStaleMailboxes",
      summary = "List the mailboxes whose receiver was last seen before a time",
      description =
          "A request examines up to 10,000 mailboxes, so a page with `hasMore` can be empty.")
  public StalePage list(
      @BeanParam Call call,
      @Parameter(
              description = "A time. If no receiver was seen, the creation of the mailbox counts",
              required = true)
          @QueryParam("seenBefore")
          String seenBefore,
      @Parameter(description = "Only names with this prefix")
          @QueryParam("prefix")
          @DefaultValue("")
          String prefix,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor) {
    int size = (int) QueryNumbers.parse("limit", limit, 50, 1, 100);
    ResourceQuery query =
        new ResourceQuery(call.domain(), prefix, null, ResourceQuery.BY_NAME, size, cursor);
    if (seenBefore == null) {
      throw new ValidationFailedException("seenBefore", "is required");
    }
    ScannedPage<ListedMailbox> page =
        stale.page(call.caller(), query, QueryValues.time("seenBefore", seenBefore));
    return new StalePage(
        page.items().stream().map(MailboxView::listed).toList(),
        page.nextCursor() != null,
        page.nextCursor());
  }
}

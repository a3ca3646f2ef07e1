package io.restante.web.mailbox;

import io.restante.delivery.mailbox.MailboxForwardDescription;
import io.restante.delivery.mailbox.MailboxForwardState;
import io.restante.engine.resource.ResourceLists;
import io.restante.engine.resource.ResourcePage;
import io.restante.engine.resource.ResourceQuery;
import io.restante.web.call.Call;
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
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that lists the forwards of the mailboxes of a domain. */
@Path("/v1/domains/{domain}/mailbox-forwards")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Mailboxes")
public class MailboxForwardListResource {
  @Inject private ResourceLists lists;
  @Inject private MailboxForwardDescription kind;

  /** A page of forwards. */
  public record MailboxForwardPage(
      List<MailboxForwardState> forwards, long total, boolean hasMore, String nextCursor) {}

  @GET
  @Operation(
      operationId = "listMailboxForwards",
      summary = "List the forwards of the mailboxes that the caller may manage")
  public MailboxForwardPage list(
      @BeanParam Call call,
      @Parameter(description = "Only forwards of mailboxes whose names have this prefix")
          @QueryParam("prefix")
          @DefaultValue("")
          String prefix,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor) {
    ResourceQuery query =
        new ResourceQuery(
            call.domain(),
            prefix,
            null,
            ResourceQuery.BY_NAME,
            (int) QueryNumbers.parse("limit", limit, 50, 1, 100),
            cursor);
    ResourcePage<MailboxForwardState> page = lists.page(call.caller(), kind, query);
    return new MailboxForwardPage(page.items(), page.total(), page.hasMore(), page.nextCursor());
  }
}

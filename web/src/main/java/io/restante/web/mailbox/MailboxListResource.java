package io.restante.web.mailbox;

import io.restante.engine.resource.ResourceLists;
import io.restante.mailbox.administration.MailboxDescription;
import io.restante.web.call.Call;
import io.restante.web.request.ListParameters;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that lists the mailboxes of a domain. */
@Path("/v1/domains/{domain}/mailboxes")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Mailboxes")
public class MailboxListResource {
  @Inject private ResourceLists lists;
  @Inject private MailboxDescription kind;

  @GET
  @Operation(
      operationId = "listMailboxes",
      summary = "List the mailboxes that the caller may read, with their counters",
      description = "`sort` is `name`, `pendingCount`, `fullPercent` or `quarantinedCount`.")
  public MailboxView.Page list(@BeanParam Call call, @BeanParam ListParameters parameters) {
    return MailboxView.Page.of(lists.page(call.caller(), kind, parameters.of(call.domain())));
  }
}

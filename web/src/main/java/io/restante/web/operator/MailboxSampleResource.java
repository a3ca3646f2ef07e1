package io.restante.web.operator;

import io.restante.mailbox.administration.MailboxDescription;
import io.restante.monitoring.sample.SampleReader;
import io.restante.web.call.MailboxCall;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that shows the history of a mailbox. */
@Path("/v1/domains/{domain}/mailboxes/{mailbox}/samples")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Overview")
public class MailboxSampleResource {
  @Inject private SampleReader reader;
  @Inject private MailboxDescription kind;

  @GET
  @Operation(operationId = "getMailboxSamples", summary = "Show the history of a mailbox")
  public SampleView get(@BeanParam MailboxCall call, @BeanParam SampleRange range) {
    return SampleView.of(
        reader.read(call.caller(), kind, call.address(), range.from(), range.to()));
  }
}

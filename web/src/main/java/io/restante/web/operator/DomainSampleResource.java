package io.restante.web.operator;

import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.mailbox.administration.DomainMailboxSamples;
import io.restante.monitoring.sample.SampleReader;
import io.restante.monitoring.sample.SampledKind;
import io.restante.queue.administration.DomainSamples;
import io.restante.web.call.Call;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that shows the history of the queues or the mailboxes of a domain, as sums. */
@Path("/v1/domains/{domain}/samples")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Overview")
public class DomainSampleResource {
  @Inject private SampleReader reader;
  @Inject private DomainSamples queues;
  @Inject private DomainMailboxSamples mailboxes;

  @GET
  @Operation(
      operationId = "getDomainSamples",
      summary = "Show the history of the queues or the mailboxes of a domain, as sums")
  public SampleView get(
      @BeanParam Call call,
      @BeanParam SampleRange range,
      @Parameter(description = "`queues/*` or `mailboxes/*`. Default: `queues/*`") @QueryParam("of")
          String of) {
    return switch (Objects.requireNonNullElse(of, "queues/*")) {
      case "queues/*" -> read(call, range, queues, new DomainSamples.AllQueues(call.domain()));
      case "mailboxes/*" ->
          read(call, range, mailboxes, new DomainMailboxSamples.AllMailboxes(call.domain()));
      default -> throw new ValidationFailedException("of", "must be queues/* or mailboxes/*");
    };
  }

  private <A extends Address> SampleView read(
      Call call, SampleRange range, SampledKind<A> kind, A address) {
    return SampleView.of(reader.read(call.caller(), kind, address, range.from(), range.to()));
  }
}

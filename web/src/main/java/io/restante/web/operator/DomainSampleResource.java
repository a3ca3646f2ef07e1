package io.restante.web.operator;

import io.restante.monitoring.sample.SampleReader;
import io.restante.queue.administration.DomainSamples;
import io.restante.web.call.Call;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that shows the history of the queues of a domain, as sums. */
@Path("/v1/domains/{domain}/samples")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Overview")
public class DomainSampleResource {
  @Inject private SampleReader reader;
  @Inject private DomainSamples kind;

  @GET
  @Operation(
      operationId = "getDomainSamples",
      summary = "Show the history of the queues of a domain, as sums")
  public SampleView get(@BeanParam Call call, @BeanParam SampleRange range) {
    return SampleView.of(
        reader.read(
            call.caller(),
            kind,
            new DomainSamples.AllQueues(call.domain()),
            range.from(),
            range.to()));
  }
}

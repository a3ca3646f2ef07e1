package io.restante.web.operator;

import io.restante.monitoring.sample.SampleReader;
import io.restante.queue.administration.QueueDescription;
import io.restante.web.call.QueueCall;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that shows the history of a queue. */
@Path("/v1/domains/{domain}/queues/{queue}/samples")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Overview")
public class QueueSampleResource {
  @Inject private SampleReader reader;
  @Inject private QueueDescription kind;

  @GET
  @Operation(operationId = "getQueueSamples", summary = "Show the history of a queue")
  public SampleView get(@BeanParam QueueCall call, @BeanParam SampleRange range) {
    return SampleView.of(
        reader.read(call.caller(), kind, call.address(), range.from(), range.to()));
  }
}

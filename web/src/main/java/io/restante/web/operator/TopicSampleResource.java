package io.restante.web.operator;

import io.restante.monitoring.sample.SampleReader;
import io.restante.topic.administration.TopicDescription;
import io.restante.web.call.TopicCall;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that shows the history of a topic. */
@Path("/v1/domains/{domain}/topics/{topic}/samples")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Overview")
public class TopicSampleResource {
  @Inject private SampleReader reader;
  @Inject private TopicDescription kind;

  @GET
  @Operation(operationId = "getTopicSamples", summary = "Show the history of a topic")
  public SampleView get(@BeanParam TopicCall call, @BeanParam SampleRange range) {
    return SampleView.of(
        reader.read(call.caller(), kind, call.address(), range.from(), range.to()));
  }
}

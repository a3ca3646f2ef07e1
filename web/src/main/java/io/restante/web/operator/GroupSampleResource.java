package io.restante.web.operator;

import io.restante.monitoring.sample.SampleReader;
import io.restante.topic.group.administration.GroupDescription;
import io.restante.web.call.GroupCall;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that shows the history of a group. */
@Path("/v1/domains/{domain}/topics/{topic}/groups/{group}/samples")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Overview")
public class GroupSampleResource {
  @Inject private SampleReader reader;
  @Inject private GroupDescription kind;

  @GET
  @Operation(operationId = "getGroupSamples", summary = "Show the history of a group")
  public SampleView get(@BeanParam GroupCall call, @BeanParam SampleRange range) {
    return SampleView.of(
        reader.read(call.caller(), kind, call.address(), range.from(), range.to()));
  }
}

package io.restante.web.operator;

import io.restante.error.ValidationFailedException;
import io.restante.monitoring.dependent.DependentService;
import io.restante.monitoring.dependent.Dependents;
import io.restante.web.call.Call;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that shows which settings fail if a resource is deleted. */
@Path("/v1/domains/{domain}/dependents")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Overview")
public class DependentResource {
  @Inject private DependentService dependents;

  @GET
  @Operation(
      operationId = "getDependents",
      summary = "Show the routes, forwards and schedules that send to a resource")
  public Dependents get(
      @BeanParam Call call,
      @Parameter(
              description =
                  "A queue, topic, mailbox or collection, such as `queues/orders`. Required without `orphaned`")
          @QueryParam("resource")
          String resource,
      @Parameter(description = "Show instead the settings whose principal is disabled or erased")
          @QueryParam("orphaned")
          @DefaultValue("false")
          boolean orphaned) {
    if (orphaned && resource != null) {
      throw new ValidationFailedException("resource", "must be absent with orphaned");
    }
    return orphaned
        ? dependents.orphaned(call.caller(), call.domain())
        : dependents.ofResource(call.caller(), call.domain(), resource);
  }
}

package io.restante.web.push;

import io.restante.delivery.push.PushAdministration;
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

/** The route that lists the pushes of a domain. */
@Path("/v1/domains/{domain}/pushes")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Push")
public class PushListResource {
  @Inject private PushAdministration pushes;

  @GET
  @Operation(
      operationId = "listPushes",
      summary = "List the first 100 pushes that the caller may manage")
  public PushAdministration.PushList list(
      @BeanParam Call call,
      @Parameter(description = "Only pushes whose resource has this prefix")
          @QueryParam("prefix")
          @DefaultValue("")
          String prefix) {
    return pushes.list(call.caller(), call.domain(), prefix);
  }
}

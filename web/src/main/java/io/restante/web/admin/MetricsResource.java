package io.restante.web.admin;

import io.restante.access.ratelimit.RateLimit;
import io.restante.platform.metrics.MeterFactory;
import io.restante.web.request.Limited;
import io.restante.web.request.ScrapeRoute;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route for Prometheus. It needs neither the Micrometer subsystem nor the management port. */
@Path("/v1/metrics")
@ApplicationScoped
@ScrapeRoute
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.TEXT_PLAIN)
@Tag(name = "Administration")
public class MetricsResource {
  private static final String FORMAT = "text/plain;version=0.0.4;charset=utf-8";

  @Inject private MeterFactory meters;

  @GET
  @Operation(
      operationId = "getMetrics",
      summary = "Read the metrics of this node",
      description = "Needs the capability `metrics:read`.")
  @APIResponse(
      responseCode = "200",
      description = "The metrics, in the text format of Prometheus",
      content = @Content(schema = @Schema(implementation = String.class)))
  public Response scrape() {
    return Response.ok(meters.scrape().getBytes(StandardCharsets.UTF_8), FORMAT).build();
  }
}

package io.restante.web.amqp;

import io.restante.access.ratelimit.RateLimit;
import io.restante.adapter.AdapterNode;
import io.restante.adapter.BeanReport;
import io.restante.node.ThisNode;
import io.restante.web.request.Limited;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route for the message-driven beans of the node that gets the request. */
@Path("/v1/admin/beans")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Administration")
public class BeanResource {

  @Inject private AdapterNode adapter;
  @Inject private ThisNode node;

  /** The active beans, by application and class. */
  @Schema(name = "Beans")
  public record Beans(String node, boolean installed, List<BeanView> beans) {}

  /** A message-driven bean that receives from Restante. */
  @Schema(name = "Bean")
  public record BeanView(
      String application,
      String bean,
      String source,
      int slots,
      int slotsInUse,
      String lastError,
      Instant lastErrorAt,
      int stuckDeliveries,
      String lastCommit) {

    static BeanView of(BeanReport report) {
      return new BeanView(
          report.application(),
          report.bean(),
          report.source(),
          report.slots(),
          report.slotsInUse(),
          report.lastError(),
          report.lastErrorAt(),
          report.stuckDeliveries(),
          report.lastCommit());
    }
  }

  @GET
  @Operation(
      operationId = "listBeans",
      summary = "List the message-driven beans of this node",
      description = "Each node has its own. Ask each at its own address.")
  public Beans list(@Context HttpServletRequest http) {
    List<BeanReport> beans = adapter.beans(RequestFacts.of(http).caller());
    return new Beans(node.name(), adapter.isInstalled(), beans.stream().map(BeanView::of).toList());
  }
}

package io.restante.web.admin;

import io.restante.access.Caller;
import io.restante.access.ratelimit.RateLimit;
import io.restante.installation.upgrade.UpgradeService;
import io.restante.installation.upgrade.UpgradeStatus;
import io.restante.node.health.ClusterHealth;
import io.restante.node.health.NodeReport;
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
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that shows all nodes of the installation. */
@Path("/v1/admin/nodes")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Administration")
public class NodeResource {
  @Inject private ClusterHealth nodes;
  @Inject private UpgradeService upgrade;

  /** The nodes by name, facts about the answering node, and the state of the upgrade. */
  public record NodeList(
      List<NodeReport> nodes, String broker, Integer managementPort, UpgradeStatus upgrade) {}

  @GET
  @Operation(
      operationId = "listNodes",
      summary = "List the nodes that have run within the last day, with their readiness",
      description = "Each node reports every ten seconds.")
  public NodeList list(@Context HttpServletRequest http) {
    // On a shared server, configure.sh adds the broker together with this property.
    String broker = System.getProperty("io.restante.own-broker") == null ? "default" : "restante";
    Caller caller = RequestFacts.of(http).caller();
    return new NodeList(nodes.list(caller), broker, managementPort(), upgrade.status(caller));
  }

  /** Reads the properties that WildFly's standalone configurations use for this port. */
  private static int managementPort() {
    return Integer.getInteger("jboss.management.http.port", 9990)
        + Integer.getInteger("jboss.socket.binding.port-offset", 0);
  }
}

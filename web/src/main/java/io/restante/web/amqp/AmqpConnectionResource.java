package io.restante.web.amqp;

import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.amqp.connection.AmqpNode;
import io.restante.amqp.connection.ConnectionReport;
import io.restante.amqp.link.LinkReport;
import io.restante.node.ThisNode;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Limited;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The routes for the AMQP connections of the node that gets the request. */
@Path("/v1/admin/amqp/connections")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Administration")
public class AmqpConnectionResource {
  private static final int SHOWN_LINKS = 100;

  /** How long a close waits for the release of messages. A slower release continues afterwards. */
  private static final int RELEASE_SECONDS = 5;

  @Inject private AmqpNode amqp;
  @Inject private ThisNode node;
  @Inject private Writes writes;

  /** The connections, the oldest first. */
  @Schema(name = "AmqpConnections")
  public record Connections(String node, boolean enabled, List<ConnectionView> connections) {}

  /** A connection that has logged in. */
  @Schema(name = "AmqpConnection")
  public record ConnectionView(
      String connectionId,
      String principalId,
      String address,
      String transport,
      String container,
      String client,
      Instant openedAt,
      int linkCount,
      int unsettled,
      List<LinkView> links) {
    static ConnectionView of(ConnectionReport report) {
      List<LinkReport> links = report.links();
      return new ConnectionView(
          report.id(),
          report.principalId(),
          report.address().replaceFirst("/32$", ""),
          report.transport(),
          report.container(),
          report.client(),
          report.openedAt(),
          links.size(),
          links.stream().mapToInt(LinkReport::unsettled).sum(),
          links.stream()
              .limit(SHOWN_LINKS)
              .map(
                  link ->
                      new LinkView(link.role(), link.address(), link.credit(), link.unsettled()))
              .toList());
    }
  }

  /** A link of a connection. */
  @Schema(name = "AmqpLink")
  public record LinkView(String role, String address, int credit, int unsettled) {}

  @GET
  @Operation(
      operationId = "listAmqpConnections",
      summary = "List the AMQP connections of this node",
      description = "Each node has its own. Ask each at its own address.")
  @APIResponse(
      responseCode = "200",
      description = "The connections",
      content = @Content(schema = @Schema(implementation = Connections.class)))
  public CompletionStage<Response> list(@Context HttpServletRequest http) {
    boolean enabled = amqp.config().isOn();
    String name = node.name();
    return amqp.list(RequestFacts.of(http).caller())
        .thenApply(
            reports ->
                Response.ok(
                        new Connections(
                            name, enabled, reports.stream().map(ConnectionView::of).toList()))
                    .build());
  }

  @DELETE
  @Path("{connection}")
  @Operation(
      operationId = "closeAmqpConnection",
      summary = "Close an AMQP connection of this node",
      description = "Its messages are released. A client with failover connects again.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "The connection is closed")
  public Response close(
      @Context HttpServletRequest http, @PathParam("connection") String connection) {
    RequestFacts facts = RequestFacts.of(http);
    return writes.runWithoutTransaction(
        facts,
        AuthorizationCheck.administrator("amqp.close"),
        () ->
            amqp.close(facts.caller(), connection)
                .toCompletableFuture()
                .completeOnTimeout(null, RELEASE_SECONDS, TimeUnit.SECONDS)
                .join());
  }
}

package io.restante.web.queue.administration;

import io.restante.delivery.transfer.ForwardDescription;
import io.restante.delivery.transfer.ForwardLoops;
import io.restante.delivery.transfer.ForwardState;
import io.restante.engine.resource.ResourceLists;
import io.restante.engine.resource.ResourcePage;
import io.restante.engine.resource.ResourceQuery;
import io.restante.platform.backoff.Failing;
import io.restante.web.call.Call;
import io.restante.web.request.QueryNumbers;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that lists the forwards of a domain. */
@Path("/v1/domains/{domain}/forwards")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Queues")
public class ForwardListResource {
  @Inject private ResourceLists lists;
  @Inject private ForwardDescription kind;
  @Inject private ForwardLoops loops;

  /** A forward, and the name of its queue. */
  public record ListedForward(
      String source,
      long waitingMessages,
      String peer,
      String domain,
      String queue,
      String prefix,
      String runsAs,
      Instant createdAt,
      Instant lastAcceptedAt,
      Failing failing,
      List<String> warnings,
      String etag) {
    private static ListedForward of(ForwardDescription.Item item, List<String> warnings) {
      ForwardState state = item.state();
      return new ListedForward(
          item.source(),
          item.waitingMessages(),
          state.peer(),
          state.domain(),
          state.queue(),
          state.prefix(),
          state.runsAs(),
          state.createdAt(),
          state.lastAcceptedAt(),
          state.failing(),
          warnings,
          state.etag());
    }
  }

  /** A page of forwards. */
  public record ForwardPage(
      List<ListedForward> forwards, long total, boolean hasMore, String nextCursor) {}

  @GET
  @Operation(
      operationId = "listForwards",
      summary = "List the forwards that the caller may operate")
  public ForwardPage list(
      @BeanParam Call call,
      @Parameter(description = "Only forwards of queues whose names have this prefix")
          @QueryParam("prefix")
          @DefaultValue("")
          String prefix,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor) {
    ResourceQuery query =
        new ResourceQuery(
            call.domain(),
            prefix,
            null,
            ResourceQuery.BY_NAME,
            (int) QueryNumbers.parse("limit", limit, 50, 1, 100),
            cursor);
    ResourcePage<ForwardDescription.Item> found = lists.page(call.caller(), kind, query);
    Map<String, List<String>> warnings =
        loops.warnings(call.domain(), found.map(ForwardDescription.Item::source).items());
    ResourcePage<ListedForward> page =
        found.map(item -> ListedForward.of(item, warnings.get(item.source())));
    return new ForwardPage(page.items(), page.total(), page.hasMore(), page.nextCursor());
  }
}

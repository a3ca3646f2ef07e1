package io.restante.web.operator;

import io.restante.monitoring.overview.Attention;
import io.restante.monitoring.overview.DomainOverview;
import io.restante.monitoring.overview.DomainTotal;
import io.restante.monitoring.overview.OverviewFinding;
import io.restante.monitoring.overview.Overviews;
import io.restante.web.call.Call;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that shows what needs attention in a domain. */
@Path("/v1/domains/{domain}/overview")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Overview")
public class OverviewResource {
  @Inject private Overviews overviews;

  /** The overview of a domain. */
  @Schema(name = "Overview")
  public record View(List<Attention> attention, List<OverviewFinding> findings, Totals totals) {}

  /** The sums over the caller's lists. */
  @Schema(name = "OverviewTotals")
  public record Totals(
      long storedMessages,
      long inFlightMessages,
      long deadLetterMessages,
      long pendingCount,
      long groupLag,
      long groupDeadLetters,
      Long connectedDevices) {}

  @GET
  @Operation(
      operationId = "getOverview",
      summary = "Show the totals of a domain, and the resources that need attention",
      description =
          "Includes only resources that the caller may read. `attention` and `findings` have at most 100 entries each.")
  public View get(@BeanParam Call call) {
    DomainOverview overview = overviews.read(call.caller(), call.domain());
    Map<DomainTotal, Long> totals = overview.totals();
    return new View(
        overview.attention(),
        overview.findings(),
        new Totals(
            totals.get(DomainTotal.STORED_MESSAGES),
            totals.get(DomainTotal.IN_FLIGHT_MESSAGES),
            totals.get(DomainTotal.DEAD_LETTER_MESSAGES),
            totals.get(DomainTotal.PENDING_ENVELOPES),
            totals.get(DomainTotal.GROUP_LAG),
            totals.get(DomainTotal.GROUP_DEAD_LETTERS),
            totals.get(DomainTotal.CONNECTED_DEVICES)));
  }
}

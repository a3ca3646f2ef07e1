package io.restante.web.operator;

import io.restante.monitoring.deadletter.DeadLetterReasonQuery;
import io.restante.monitoring.deadletter.DeadLetterReasons;
import io.restante.monitoring.deadletter.ReasonCount;
import io.restante.web.call.Call;
import io.restante.web.request.QueryNumbers;
import io.restante.web.request.QueryValues;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that counts the dead letters of a domain by reason. */
@Path("/v1/domains/{domain}/dead-letters")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Dead letters")
public class ReasonResource {
  @Inject private DeadLetterReasons reasons;

  /** A page of counts. */
  @Schema(name = "ReasonPage")
  public record Page(List<ReasonCount> deadLetters, boolean hasMore, String nextCursor) {}

  @GET
  @Operation(
      operationId = "countDeadLetters",
      summary = "Count dead letters by resource and reason",
      description =
          "Counts the newest 10,000 dead letters of each resource. A page may be short or empty although `hasMore` is true.")
  public Page list(
      @BeanParam Call call,
      @Parameter(
              description =
                  "A resource or a prefix in `queues/`, `topics/` or `inbox/`. Default: `queues/*`")
          @QueryParam("of")
          @DefaultValue("queues/*")
          String of,
      @Parameter(description = "Only this reason. In the inbox, it is the class of the exception")
          @QueryParam("reason")
          String reason,
      @Parameter(description = "Only messages that were sent at this time or later")
          @QueryParam("since")
          String since,
      @Parameter(description = "1 to 100. Default: 50") @QueryParam("limit") String limit,
      @Parameter(description = "`nextCursor` of the previous page") @QueryParam("cursor")
          String cursor) {
    DeadLetterReasons.Page page =
        reasons.page(
            call.caller(),
            new DeadLetterReasonQuery(
                call.domain(),
                of,
                reason,
                QueryValues.time("since", since),
                (int) QueryNumbers.parse("limit", limit, 50, 1, 100),
                cursor));
    return new Page(page.counts(), page.nextCursor() != null, page.nextCursor());
  }
}

package io.restante.web.admin;

import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.transaction.lastresource.CommitAdministration;
import io.restante.transaction.lastresource.CommitAdministration.CommitInDoubt;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Limited;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** Routes for the commits of applications whose decision is unknown. */
@Path("/v1/admin/commits")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Administration")
public class CommitResource {
  private static final String PROBE =
      "Ask the application's database first. If it has decided otherwise or does not answer, the request fails with `CONFLICT`";

  @Inject private CommitAdministration commits;
  @Inject private Writes writes;

  /** The oldest commits in doubt. */
  public record CommitList(List<CommitInDoubt> commits) {}

  private record Probed(boolean probe) {}

  @GET
  @Operation(operationId = "listCommits", summary = "List the commits that are in doubt")
  public CommitList list(@Context HttpServletRequest http) {
    return new CommitList(commits.list(RequestFacts.of(http).caller()));
  }

  @POST
  @Path("{commit}/finish")
  @Operation(
      operationId = "finishCommit",
      summary = "Finish a commit in doubt",
      description =
          "Stores its sends and acknowledgements. Only for a transaction whose rows are committed.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "The commit has ended")
  public Response finish(
      @Context HttpServletRequest http,
      @PathParam("commit") String commit,
      @Parameter(description = PROBE) @QueryParam("probe") @DefaultValue("false") boolean probe) {
    return end(RequestFacts.of(http), commit, true, probe);
  }

  @POST
  @Path("{commit}/abort")
  @Operation(
      operationId = "abortCommit",
      summary = "Abort a commit in doubt",
      description =
          "Drops its sends, and delivers its messages again. Only for a transaction that is rolled back.")
  @Produces(MediaType.WILDCARD)
  @APIResponse(responseCode = "204", description = "The commit has ended")
  public Response abort(
      @Context HttpServletRequest http,
      @PathParam("commit") String commit,
      @Parameter(description = PROBE) @QueryParam("probe") @DefaultValue("false") boolean probe) {
    return end(RequestFacts.of(http), commit, false, probe);
  }

  private Response end(RequestFacts facts, String commit, boolean finishes, boolean probes) {
    AuthorizationCheck authorization =
        AuthorizationCheck.administrator(finishes ? "commit.finish" : "commit.abort");
    if (!probes) {
      return writes.run(facts, authorization, () -> commits.end(facts.caller(), commit, finishes));
    }
    return writes.runInBatches(
        facts,
        new Probed(true),
        authorization,
        () -> {
          commits.requireNoOtherDecision(facts.caller(), commit, finishes);
          return null;
        },
        nothing -> {
          commits.end(facts.caller(), commit, finishes);
          return Responses.NO_CONTENT;
        });
  }
}

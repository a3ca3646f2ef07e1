package io.restante.web.admin;

import io.restante.access.ratelimit.RateLimit;
import io.restante.access.service.AuthorizationCheck;
import io.restante.engine.resource.ResourceKind;
import io.restante.error.ValidationFailedException;
import io.restante.installation.InstallationService;
import io.restante.transaction.lastresource.CommitAdministration;
import io.restante.web.idempotency.Responses;
import io.restante.web.idempotency.Writes;
import io.restante.web.request.Limited;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that an administrator calls after a backup was restored. */
@Path("/v1/admin/restored")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Consumes(MediaType.APPLICATION_JSON)
@Tag(name = "Administration")
public class RestoredResource {
  private static final long DEFAULT_SKIP = 1_000_000;
  private static final long MAX_SKIP = 1_000_000_000_000L;

  @Inject private InstallationService installation;
  @Inject private CommitAdministration commits;
  @Inject private Writes writes;

  /**
   * The request after a restore.
   *
   * @param skip how far to raise each sequence. The default is 1,000,000
   * @param resume whether the dispatch state becomes RUNNING. The default is false
   */
  @Schema(name = "RestoreRequest")
  public record Restored(Long skip, Boolean resume) {}

  /** The numbers of resources whose sequences were raised, and of commits that may be in doubt. */
  @Schema(name = "RestoreResult")
  public record Raised(
      int mailboxes,
      int queues,
      int topics,
      int collections,
      int sagas,
      long skip,
      int preparedCommits) {}

  @POST
  @Operation(
      operationId = "confirmRestore",
      summary = "Prepare all resources for use after a restore or a failover",
      description =
          "Raises all sequences, so that none is used twice. Delivery tokens of earlier receives"
              + " become invalid. The dispatch state `RESTORED` becomes `PAUSED`. With `resume`, each"
              + " state becomes `RUNNING`.")
  @APIResponse(
      responseCode = "200",
      description = "The numbers of prepared resources",
      content = @Content(schema = @Schema(implementation = Raised.class)))
  public Response restored(Restored request, @Context HttpServletRequest http) {
    long skip = request.skip() == null ? DEFAULT_SKIP : request.skip();
    if (skip < 1 || skip > MAX_SKIP) {
      throw new ValidationFailedException("skip", "must be 1 to " + MAX_SKIP);
    }
    RequestFacts facts = RequestFacts.of(http);
    return writes.run(
        facts,
        request,
        AuthorizationCheck.administrator("database.restored"),
        () -> {
          Map<ResourceKind, Integer> raised =
              installation.restored(facts.caller(), skip, Boolean.TRUE.equals(request.resume()));
          return Responses.json(
              200,
              new Raised(
                  raised.get(ResourceKind.MAILBOX),
                  raised.get(ResourceKind.QUEUE),
                  raised.get(ResourceKind.TOPIC),
                  raised.get(ResourceKind.COLLECTION),
                  raised.get(ResourceKind.SAGA),
                  skip,
                  commits.countRestored(facts.caller())));
        });
  }
}

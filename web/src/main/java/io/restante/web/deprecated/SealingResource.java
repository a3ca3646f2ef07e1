package io.restante.web.deprecated;

import io.restante.access.ratelimit.RateLimit;
import io.restante.engine.encryption.EncryptionKeys;
import io.restante.engine.encryption.KeyCounts;
import io.restante.engine.encryption.KeyState;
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

/** The former route that shows the encryption keys, with the numbers of their rows. */
@Path("/v1/admin/sealing")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Deprecated")
public class SealingResource {
  @Inject private EncryptionKeys keys;
  @Inject private KeyCounts counts;

  @GET
  @Operation(
      operationId = "getSealing",
      summary = "Use GET /admin/encryption",
      description = "Reads all envelopes, messages and stored answers, for up to a minute each.",
      deprecated = true)
  public SealingView get(@Context HttpServletRequest http) {
    // Checks the grant, so it comes before the scans.
    List<KeyState> states = keys.states(RequestFacts.of(http).caller());
    return SealingView.of(states, counts.count());
  }
}

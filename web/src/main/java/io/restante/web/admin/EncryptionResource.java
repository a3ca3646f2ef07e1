package io.restante.web.admin;

import io.restante.access.ratelimit.RateLimit;
import io.restante.engine.encryption.EncryptionKeys;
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
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The route that shows the keys of encrypted rows. */
@Path("/v1/admin/encryption")
@ApplicationScoped
@Limited(RateLimit.ADMINISTRATION)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Administration")
public class EncryptionResource {
  @Inject private EncryptionKeys encryption;

  /** The keys of this node in the order of its key file, followed by keys that only rows have. */
  @Schema(name = "EncryptionKeyList")
  public record Keys(List<KeyState> keys) {}

  @GET
  @Operation(
      operationId = "listEncryptionKeys",
      summary = "Show the encryption keys and the tables that use them",
      description =
          "`role` is what this node does with a key. The response has the ids of keys, never a"
              + " key.")
  public Keys get(@Context HttpServletRequest http) {
    return new Keys(encryption.states(RequestFacts.of(http).caller()));
  }
}

package io.restante.web.mcp;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.restante.access.jwt.JwtVerifier;
import io.restante.error.NotFoundException;
import io.restante.platform.http.McpSettings;
import io.restante.web.request.PublicRoute;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;

/**
 * The metadata of RFC 9728, from which a client learns where it gets a token. The well-known path
 * is outside the context of the application, so a 401 names this one.
 */
@Path(McpResource.PATH + MetadataResource.BELOW)
@ApplicationScoped
@PublicRoute
public class MetadataResource {

  static final String BELOW = "/oauth-protected-resource";

  @Inject private McpSettings settings;
  @Inject private JwtVerifier provider;

  /** The endpoint, and the identity provider that issues its tokens. */
  public record Metadata(
      String resource,
      @JsonProperty("authorization_servers") List<String> issuers,
      @JsonProperty("bearer_methods_supported") List<String> bearerMethods,
      @JsonProperty("scopes_supported") List<String> scopes) {}

  @GET
  @Produces(MediaType.APPLICATION_JSON)
  @Operation(hidden = true)
  public Response get(@Context UriInfo request) {
    String issuer = provider.issuer().orElseThrow(NotFoundException::new);
    List<String> scopes = settings.get().scopes();
    return Response.ok(
            new Metadata(
                endpoint(request),
                List.of(issuer),
                List.of("header"),
                scopes.isEmpty() ? null : scopes))
        .build();
  }

  /** Returns the URL of the metadata, if an identity provider is configured. */
  public Optional<String> location(UriInfo request) {
    return provider.issuer().map(issuer -> endpoint(request) + BELOW);
  }

  private String endpoint(UriInfo request) {
    return settings
        .get()
        .url()
        .orElseGet(() -> request.getBaseUriBuilder().path(McpResource.PATH).build().toString());
  }
}

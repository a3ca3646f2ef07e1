package io.restante.web.operator;

import io.restante.access.jwt.SignIn;
import io.restante.error.ValidationFailedException;
import io.restante.node.ThisNode;
import io.restante.web.error.OpenApiRefusals;
import io.restante.web.request.Authentication;
import io.restante.web.request.PublicRoute;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.extensions.Extension;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.security.SecurityRequirements;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

/** The routes that the Restante console calls before its operator has a token. */
@Path("/v1/operator")
@ApplicationScoped
@PublicRoute
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Access")
@SecurityRequirements
public class SignInResource {
  private static final int LONGEST_FIELD = 4_096;

  @Inject private SignIn signIn;
  @Inject private ThisNode node;
  @Inject private Authentication authentication;

  /** The settings of the console. */
  @Schema(name = "OperatorSettings")
  public record View(String version, String commit, String console, SignIn.SignInOffer signIn) {}

  /** The answer of the identity provider, and the values with which the page has asked for it. */
  public record SignInRequest(String code, String codeVerifier, String redirectUri) {
    @Override
    public String toString() {
      return "SignInRequest";
    }
  }

  @GET
  @Operation(
      operationId = "getOperatorSettings",
      summary = "Show how operators sign in to the Restante console")
  public View get() {
    return new View(
        node.version(),
        node.commit().orElse(null),
        signIn.managementConsole().orElse(null),
        signIn.offer().orElse(null));
  }

  @POST
  @Path("sign-in")
  @Consumes(MediaType.APPLICATION_JSON)
  @Extension(name = OpenApiRefusals.ALSO, value = "UNAUTHENTICATED NOT_FOUND OVERLOADED")
  @Operation(
      operationId = "signIn",
      summary = "Exchange an authorization code of the identity provider for its access token",
      description = "Counts as a request without a valid token. Stores nothing.")
  @APIResponse(
      responseCode = "200",
      description = "The token",
      content = @Content(schema = @Schema(implementation = SignIn.SignedIn.class)))
  public Response signIn(SignInRequest request, @Context HttpServletRequest http) {
    authentication.admitWithoutToken(http);
    return Response.ok(
            signIn.exchange(
                required("code", request.code()),
                required("codeVerifier", request.codeVerifier()),
                required("redirectUri", request.redirectUri())))
        .build();
  }

  private static String required(String field, String value) {
    if (value == null || value.isEmpty() || value.length() > LONGEST_FIELD) {
      throw new ValidationFailedException(field, "must be 1 to " + LONGEST_FIELD + " characters");
    }
    return value;
  }
}

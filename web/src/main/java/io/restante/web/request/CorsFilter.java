package io.restante.web.request;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.http.AllowedOrigins;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.util.regex.Pattern;

/**
 * The filter that lets pages of {@link AllowedOrigins} call the API. It runs first, so that a page
 * can also read errors. Tokens are sent in a header, so no cookies are allowed.
 */
@Provider
@PreMatching
@Priority(0)
public class CorsFilter implements ContainerRequestFilter {
  private static final String EXPOSED =
      "Date, ETag, Retry-After, X-Request-Id, Idempotency-Replayed, Link, Restante-Has-More, WWW-Authenticate";

  /** The list of names that a browser sends. Its names vary with the attributes of a CloudEvent. */
  private static final Pattern NAMES = Pattern.compile("[\\w, -]{1,8192}");

  private static final String PREFLIGHT_SECONDS = "600";

  @Context private HttpServletResponse response;
  @Inject private AllowedOrigins origins;

  @Override
  public void filter(ContainerRequestContext request) {
    String origin = request.getHeaderString("Origin");
    if (origin == null) {
      return;
    }
    boolean preflight =
        request.getMethod().equals(HttpMethod.OPTIONS)
            && request.getHeaderString("Access-Control-Request-Method") != null;
    if (!origins.get().contain(origin)) {
      if (preflight) {
        throw new RestanteException(
            ErrorCode.FORBIDDEN,
            "Pages of this origin may not call the API. An administrator can add it to restante.cors.origins.");
      }
      return;
    }
    response.setHeader("Access-Control-Allow-Origin", origin);
    response.setHeader("Access-Control-Expose-Headers", EXPOSED);
    response.setHeader(HttpHeaders.VARY, "Origin");
    if (preflight) {
      String names = request.getHeaderString("Access-Control-Request-Headers");
      if (names != null && NAMES.matcher(names).matches()) {
        response.setHeader("Access-Control-Allow-Headers", names);
      }
      response.setHeader("Access-Control-Allow-Methods", "GET, POST, PUT, DELETE");
      response.setHeader("Access-Control-Max-Age", PREFLIGHT_SECONDS);
      request.abortWith(Response.noContent().build());
    }
  }
}

package io.restante.web.mcp;

import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.platform.http.McpSettings;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The filter that hides the endpoint while it is off, and refuses other origins before the token is
 * checked. It also adds the place of the metadata to a 401.
 */
@Provider
@PreMatching
@Priority(Priorities.USER + 1)
public class McpFilter implements ContainerRequestFilter, ContainerResponseFilter {

  private static final Pattern PATHS = Pattern.compile("/+v1/+mcp(/.*)?");

  @Inject private McpSettings settings;
  @Inject private MetadataResource metadata;

  @Override
  public void filter(ContainerRequestContext request) {
    if (!isForMcp(request)) {
      return;
    }
    McpSettings.Values mcp = settings.get();
    if (mcp.mode() == McpSettings.Mode.OFF) {
      throw new NotFoundException();
    }
    String origin = request.getHeaderString("Origin");
    if (origin != null && !mcp.origins().contain(origin)) {
      throw new RestanteException(
          ErrorCode.FORBIDDEN,
          "This origin may not use MCP. An administrator can add it to restante.mcp.origins.");
    }
    // The routes behind the tools must not choose another form than JSON.
    request.getHeaders().putSingle(HttpHeaders.ACCEPT, MediaType.APPLICATION_JSON);
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (response.getStatus() == ErrorCode.UNAUTHENTICATED.status() && isForMcp(request)) {
      metadata
          .location(request.getUriInfo())
          .map(url -> "Bearer resource_metadata=\"" + url + "\"" + scope())
          .ifPresent(text -> response.getHeaders().putSingle(HttpHeaders.WWW_AUTHENTICATE, text));
    }
  }

  private String scope() {
    List<String> scopes = settings.get().scopes();
    return scopes.isEmpty() ? "" : ", scope=\"" + String.join(" ", scopes) + "\"";
  }

  private static boolean isForMcp(ContainerRequestContext request) {
    return PATHS.matcher(request.getUriInfo().getPath()).matches();
  }
}

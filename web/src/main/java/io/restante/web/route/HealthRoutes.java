package io.restante.web.route;

import jakarta.ws.rs.container.ContainerRequestContext;

/**
 * The routes for load balancers. They need no token, have no rate limit, and respond before the
 * application has started.
 */
public final class HealthRoutes {
  private static final String PREFIX = "/health/";

  private HealthRoutes() {}

  public static boolean contain(ContainerRequestContext request) {
    return contain(request.getUriInfo().getPath());
  }

  /**
   * @param path the part after {@code /restante}
   */
  public static boolean contain(String path) {
    return path.startsWith(PREFIX);
  }
}

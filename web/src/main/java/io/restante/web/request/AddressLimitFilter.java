package io.restante.web.request;

import io.restante.ratelimit.ClientAddresses;
import io.restante.ratelimit.RateLimit;
import io.restante.ratelimit.RateLimits;
import io.restante.web.route.HealthRoutes;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.ext.Provider;
import java.util.List;

/**
 * The filter for the rate limit of client addresses. It runs before the token is checked. Requests
 * to health routes do not count: if a load balancer were refused, it would take the node for
 * broken.
 */
@Provider
@PreMatching
public class AddressLimitFilter implements ContainerRequestFilter {
  @Context private HttpServletRequest servletRequest;
  @Inject private ClientAddresses addresses;
  @Inject private RateLimits limits;

  @Override
  public void filter(ContainerRequestContext request) {
    if (HealthRoutes.contain(request)) {
      return;
    }
    String address =
        addresses.of(
            servletRequest.getRemoteAddr(),
            header -> request.getHeaders().getOrDefault(header, List.of()));
    RequestFacts.attachAddress(servletRequest, address);
    limits.take(RateLimit.ADDRESS, address);
  }
}

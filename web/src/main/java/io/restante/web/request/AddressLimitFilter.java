package io.restante.web.request;

import io.restante.access.ratelimit.ClientAddresses;
import io.restante.access.ratelimit.RateLimit;
import io.restante.access.ratelimit.RequestRateLimiter;
import io.restante.web.route.HealthRoutes;
import io.undertow.servlet.handlers.ServletRequestContext;
import jakarta.inject.Inject;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.ext.Provider;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Function;

/**
 * The filter for the rate limit of client addresses. It runs before the token is checked. Requests
 * to health routes do not count: if a load balancer were refused, it would take the node for
 * broken.
 */
@Provider
@PreMatching
public class AddressLimitFilter implements ContainerRequestFilter {
  @Inject private ClientAddresses addresses;
  @Inject private RequestRateLimiter limits;

  @Override
  public void filter(ContainerRequestContext request) {
    if (HealthRoutes.contain(request)) {
      return;
    }
    ServletRequestContext context = ServletRequestContext.requireCurrent();
    InetSocketAddress peer = context.getExchange().getSourceAddress();
    Function<String, List<String>> headers =
        name -> request.getHeaders().getOrDefault(name, List.of());
    String address = addresses.of(peer, headers);
    RequestFacts.attachAddress(context.getOriginalRequest(), address);
    limits.take(RateLimit.ADDRESS, address);
  }
}

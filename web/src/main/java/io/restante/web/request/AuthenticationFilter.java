package io.restante.web.request;

import io.restante.access.Caller;
import io.restante.access.ratelimit.RateLimit;
import io.restante.access.ratelimit.RequestRateLimiter;
import io.restante.error.ValidationFailedException;
import io.restante.web.route.RouteNames;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Gives each route that is not public a filter, which checks the token and the rate limit of its
 * principal before the body is read.
 */
@Provider
public class AuthenticationFilter implements DynamicFeature {
  private static final String IDEMPOTENCY_KEY = "Idempotency-Key";
  private static final Set<String> READS = Set.of(HttpMethod.GET, HttpMethod.HEAD);

  @Inject private Authentication authentication;
  @Inject private RequestRateLimiter limits;

  @Override
  public void configure(ResourceInfo route, FeatureContext filters) {
    if (!route.getResourceClass().isAnnotationPresent(PublicRoute.class)) {
      filters.register(new OfRoute(route.getResourceMethod()), Priorities.AUTHENTICATION);
    }
  }

  /** The filter of one route. JAX-RS needs a public class. */
  public final class OfRoute implements ContainerRequestFilter {
    private final String template;
    private final boolean isScrape;

    /** Null if the route counts its requests itself. */
    private final RateLimit limit;

    OfRoute(Method route) {
      template = RouteNames.template(route);
      isScrape = route.getDeclaringClass().isAnnotationPresent(ScrapeRoute.class);
      limit =
          limited(route).map(Limited::countsItself).orElse(false)
              ? null
              : rateLimit(RouteNames.httpMethod(route), route);
    }

    @Override
    public void filter(ContainerRequestContext request) {
      HttpServletRequest http = RequestFacts.currentRequest();
      String address = RequestFacts.address(http);
      String authorization = request.getHeaderString(HttpHeaders.AUTHORIZATION);
      Caller caller =
          isScrape
              ? authentication.scraper(address, authorization)
              : authentication.caller(address, authorization);
      if (limit != null) {
        limits.take(limit, caller.principalId());
      }
      new RequestFacts(
              RequestFacts.requestId(http),
              caller,
              request.getMethod() + " " + template,
              parameters(request),
              idempotencyKey(request.getHeaders().get(IDEMPOTENCY_KEY)))
          .attachTo(http);
    }
  }

  /** Returns the rate limit for which the requests of a route count. */
  public static RateLimit rateLimit(String httpMethod, Method route) {
    return limited(route)
        .map(Limited::value)
        .orElse(READS.contains(httpMethod) ? RateLimit.READ : RateLimit.WRITE);
  }

  private static Optional<Limited> limited(Method route) {
    return Optional.ofNullable(route.getAnnotation(Limited.class))
        .or(() -> Optional.ofNullable(route.getDeclaringClass().getAnnotation(Limited.class)));
  }

  private static Map<String, String> parameters(ContainerRequestContext request) {
    Map<String, String> values = new HashMap<>();
    request.getUriInfo().getPathParameters().forEach((name, all) -> values.put(name, all.get(0)));
    return Collections.unmodifiableMap(values);
  }

  private static Optional<String> idempotencyKey(List<String> keys) {
    if (keys == null) {
      return Optional.empty();
    }
    if (keys.stream().distinct().count() > 1) {
      throw new ValidationFailedException(IDEMPOTENCY_KEY, "must have only one value");
    }
    return keys.stream().findFirst();
  }
}

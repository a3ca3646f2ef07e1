package io.restante.web.request;

import io.restante.access.Caller;
import io.restante.error.ValidationFailedException;
import io.restante.ratelimit.RateLimit;
import io.restante.ratelimit.RateLimits;
import io.restante.web.route.RouteNames;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.ext.Provider;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The filter that checks the token and the rate limit of its principal, before the body is read.
 */
@Provider
@Priority(Priorities.AUTHENTICATION)
public class AuthenticationFilter implements ContainerRequestFilter {
  private static final String IDEMPOTENCY_KEY = "Idempotency-Key";
  private static final Set<String> READS = Set.of(HttpMethod.GET, HttpMethod.HEAD);

  @Context private ResourceInfo route;
  @Context private HttpServletRequest servletRequest;
  @Inject private Authentication authentication;
  @Inject private RateLimits limits;

  @Override
  public void filter(ContainerRequestContext request) {
    if (route.getResourceClass().isAnnotationPresent(PublicRoute.class)) {
      return;
    }
    Caller caller =
        authentication.caller(
            RequestFacts.address(servletRequest),
            request.getHeaderString(HttpHeaders.AUTHORIZATION));
    Method method = route.getResourceMethod();
    if (!limited(method).map(Limited::countsItself).orElse(false)) {
      limits.take(rateLimit(request.getMethod(), method), caller.principalId());
    }
    new RequestFacts(
            RequestFacts.requestId(servletRequest),
            caller,
            request.getMethod() + " " + RouteNames.template(method),
            parameters(request),
            idempotencyKey(request.getHeaders()))
        .attachTo(servletRequest);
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
    return request.getUriInfo().getPathParameters().entrySet().stream()
        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, e -> e.getValue().get(0)));
  }

  private static Optional<String> idempotencyKey(MultivaluedMap<String, String> headers) {
    List<String> keys = headers.getOrDefault(IDEMPOTENCY_KEY, List.of());
    if (keys.stream().distinct().count() > 1) {
      throw new ValidationFailedException(IDEMPOTENCY_KEY, "must have only one value");
    }
    return keys.stream().findFirst();
  }
}

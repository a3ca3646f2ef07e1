package io.restante.web.observation;

import io.restante.platform.metrics.MeterFactory;
import io.restante.web.route.RouteNames;
import jakarta.inject.Inject;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.ext.Provider;
import java.lang.reflect.Method;

/** Registers the meters of each route at the start, and notes the route of each request. */
@Provider
public class ObservedRoutes implements DynamicFeature {
  @Inject private MeterFactory meters;

  @Override
  public void configure(ResourceInfo resource, FeatureContext filters) {
    Method method = resource.getResourceMethod();
    RouteMeters route =
        new RouteMeters(meters, RouteNames.httpMethod(method), RouteNames.template(method));
    // It runs before the filters that refuse requests.
    filters.register(new Matched(route), 1);
  }

  /** The filter of one route. JAX-RS needs a public class. */
  public static final class Matched implements ContainerRequestFilter {
    private final RouteMeters route;

    Matched(RouteMeters route) {
      this.route = route;
    }

    @Override
    public void filter(ContainerRequestContext request) {
      Observation.current().matched(route);
    }
  }
}

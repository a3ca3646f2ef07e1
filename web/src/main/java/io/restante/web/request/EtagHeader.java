package io.restante.web.request;

import io.restante.platform.precondition.TaggedSettings;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;

/** Gives each route that shows settings the header ETag. */
@Provider
public class EtagHeader implements DynamicFeature {

  @Override
  public void configure(ResourceInfo route, FeatureContext filters) {
    if (TaggedSettings.class.isAssignableFrom(route.getResourceMethod().getReturnType())) {
      // Runs before the filters that replace the entity.
      filters.register(new OfRoute(), Integer.MAX_VALUE);
    }
  }

  /** The filter of one route. JAX-RS needs a public class. */
  public static final class OfRoute implements ContainerResponseFilter {

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
      if (response.getEntity() instanceof TaggedSettings settings) {
        response.getHeaders().putSingle(HttpHeaders.ETAG, '"' + settings.etag() + '"');
      }
    }
  }
}

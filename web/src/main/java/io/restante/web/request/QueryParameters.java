package io.restante.web.request;

import io.restante.error.ValidationFailedException;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.ext.Provider;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The feature that makes each route refuse unknown and repeated query parameters, and booleans that
 * are malformed. Otherwise a misspelt filter would be ignored, and its list would show everything.
 */
@Provider
public class QueryParameters implements DynamicFeature {
  @Override
  public void configure(ResourceInfo route, FeatureContext context) {
    if (!route.getResourceClass().isAnnotationPresent(PublicRoute.class)) {
      context.register(new QueryFilter(types(route.getResourceMethod())));
    }
  }

  /** Returns the type of each query parameter, by its name. */
  private static Map<String, Class<?>> types(Method route) {
    Map<String, Class<?>> types = new TreeMap<>();
    for (Parameter parameter : route.getParameters()) {
      add(types, parameter, parameter.getType());
      if (parameter.isAnnotationPresent(BeanParam.class)) {
        Stream.of(parameter.getType().getDeclaredFields())
            .forEach(field -> add(types, field, field.getType()));
      }
    }
    return types;
  }

  private static void add(Map<String, Class<?>> types, AnnotatedElement source, Class<?> type) {
    if (source.isAnnotationPresent(QueryParam.class)) {
      types.put(source.getAnnotation(QueryParam.class).value(), type);
    }
  }

  private record QueryFilter(Map<String, Class<?>> known) implements ContainerRequestFilter {

    @Override
    public void filter(ContainerRequestContext request) {
      if (RequestFacts.currentRequest().getQueryString() != null) {
        request.getUriInfo().getQueryParameters().forEach(this::require);
      }
    }

    private void require(String name, List<String> values) {
      if (!known.containsKey(name) || values.size() > 1) {
        throw new ValidationFailedException("The query of the URL", rule());
      }
      if (known.get(name) == boolean.class) {
        QueryValues.requireFlag(name, values.get(0));
      }
    }

    private String rule() {
      return known.isEmpty()
          ? "must be empty"
          : "may have these parameters, each once: " + String.join(", ", known.keySet());
    }
  }
}

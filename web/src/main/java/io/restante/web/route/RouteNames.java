package io.restante.web.route;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.stream.Stream;

/** The HTTP method and the path of a route, as its annotations declare them. */
public final class RouteNames {
  private RouteNames() {}

  public static String httpMethod(Method route) {
    return Stream.of(route.getAnnotations())
        .map(annotation -> annotation.annotationType().getAnnotation(HttpMethod.class))
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow()
        .value();
  }

  /** Returns the template of the path, such as {@code /v1/domains/{domain}}. */
  public static String template(Method route) {
    Path below = route.getAnnotation(Path.class);
    return route.getDeclaringClass().getAnnotation(Path.class).value()
        + (below == null ? "" : "/" + below.value());
  }
}

package io.restante.web.mcp;

import io.restante.access.ratelimit.RateLimit;
import io.restante.web.request.AuthenticationFilter;
import io.restante.web.route.RouteNames;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.QueryParam;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A REST route, as the annotations of its method declare it. */
record Route(Method method) {

  private static final Pattern PATH_PARAMETER = Pattern.compile("\\{(\\w+)}");

  /** Returns the route of the public method with this name. */
  static Route of(Class<?> resource, String method) {
    return new Route(
        Stream.of(resource.getMethods())
            .filter(candidate -> candidate.getName().equals(method))
            .findFirst()
            .orElseThrow(() -> new IllegalArgumentException(resource + " has no " + method)));
  }

  /** Returns the name of the argument for a path parameter. */
  static String argument(String pathParameter) {
    return pathParameter.equals("message") ? "messageId" : pathParameter;
  }

  /** Returns the HTTP method and the template of the path. */
  String name() {
    return httpMethod() + " " + RouteNames.template(method);
  }

  RateLimit rateLimit() {
    return AuthenticationFilter.rateLimit(httpMethod(), method);
  }

  boolean isRead() {
    return httpMethod().equals(HttpMethod.GET);
  }

  List<String> pathParameters() {
    return PATH_PARAMETER.matcher(name()).results().map(found -> found.group(1)).toList();
  }

  /** Returns the query parameters by their names, also those in bean parameters. */
  Map<String, AnnotatedElement> queryParameters() {
    Map<String, AnnotatedElement> found = new LinkedHashMap<>();
    Stream.of(method.getParameters())
        .<AnnotatedElement>flatMap(
            parameter ->
                parameter.isAnnotationPresent(BeanParam.class)
                    ? Stream.of(parameter.getType().getDeclaredFields())
                    : Stream.of(parameter))
        .filter(element -> element.isAnnotationPresent(QueryParam.class))
        .forEach(element -> found.put(element.getAnnotation(QueryParam.class).value(), element));
    return found;
  }

  /** Returns the record of the request body, if the route has one. */
  Optional<Class<?>> body() {
    return Stream.of(method.getParameters())
        .<Class<?>>map(Parameter::getType)
        .filter(Class::isRecord)
        .findFirst();
  }

  private String httpMethod() {
    return RouteNames.httpMethod(method);
  }
}

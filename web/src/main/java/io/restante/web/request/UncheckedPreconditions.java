package io.restante.web.request;

import io.restante.error.ValidationFailedException;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.DynamicFeature;
import jakarta.ws.rs.container.ResourceInfo;
import jakarta.ws.rs.core.FeatureContext;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.ext.Provider;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.List;
import java.util.stream.Stream;

/**
 * The feature that makes each write refuse the preconditions that it does not check. Otherwise the
 * write would be done, although its caller relies on the condition.
 */
@Provider
public class UncheckedPreconditions implements DynamicFeature {
  private static final List<String> HEADERS =
      List.of(HttpHeaders.IF_MATCH, HttpHeaders.IF_NONE_MATCH, HttpHeaders.IF_UNMODIFIED_SINCE);

  @Override
  public void configure(ResourceInfo route, FeatureContext context) {
    Method method = route.getResourceMethod();
    if (Stream.of(POST.class, PUT.class, DELETE.class).anyMatch(method::isAnnotationPresent)) {
      List<String> checked =
          Stream.of(method.getParameters()).flatMap(UncheckedPreconditions::headersOf).toList();
      context.register(
          new PreconditionFilter(
              HEADERS.stream().filter(each -> !checked.contains(each)).toList()));
    }
  }

  private static Stream<String> headersOf(Parameter parameter) {
    if (parameter.isAnnotationPresent(BeanParam.class)
        && Preconditions.class.isAssignableFrom(parameter.getType())) {
      return Stream.of(HttpHeaders.IF_MATCH, HttpHeaders.IF_NONE_MATCH);
    }
    return Stream.ofNullable(parameter.getAnnotation(HeaderParam.class)).map(HeaderParam::value);
  }

  private record PreconditionFilter(List<String> unchecked) implements ContainerRequestFilter {
    @Override
    public void filter(ContainerRequestContext request) {
      for (String header : unchecked) {
        if (RequestFacts.currentRequest().getHeader(header) != null) {
          throw new ValidationFailedException(
              header, "must be absent, because this route does not check it. Nothing was done");
        }
      }
    }
  }
}

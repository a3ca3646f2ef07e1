package io.restante.web.mcp;

import io.restante.web.call.Call;
import io.restante.web.json.Json;
import io.restante.web.request.BodyLimitFilter;
import io.restante.web.request.QueryValues;
import io.restante.web.request.RequestFacts;
import jakarta.enterprise.inject.Instance;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * A call of the method of a route. It fills the parameters as JAX-RS does for a REST request, so
 * the route checks the same grants, writes the same audit records and stores the same hashes.
 */
record RouteCall(Route route, RouteInput input, HttpExchange http, Instance<Object> beans) {

  RouteCall with(RouteInput other) {
    return new RouteCall(route, other, http, beans);
  }

  RouteCall to(Route other) {
    return new RouteCall(other, input, http, beans);
  }

  /** Calls the route. The stage never fails, because a refusal is a result. */
  CompletionStage<ToolResult> send() {
    return invoke()
        .thenApply(ToolResult::of)
        .exceptionally(failure -> ToolResult.refused(failure, http.facts().requestId()));
  }

  private CompletionStage<?> invoke() {
    try {
      facts().attachTo(http.request());
      List<Object> arguments = new ArrayList<>();
      for (Parameter parameter : route.method().getParameters()) {
        arguments.add(argument(parameter));
      }
      Object resource = beans.select(route.method().getDeclaringClass()).get();
      Object returned = route.method().invoke(resource, arguments.toArray());
      return returned instanceof CompletionStage<?> later
          ? later
          : CompletableFuture.completedStage(returned);
    } catch (ReflectiveOperationException | RuntimeException failure) {
      return CompletableFuture.failedStage(failure);
    }
  }

  private RequestFacts facts() {
    return new RequestFacts(
        http.facts().requestId(),
        http.facts().caller(),
        route.name(),
        route.pathParameters().stream()
            .collect(Collectors.toUnmodifiableMap(name -> name, this::pathValue)),
        Optional.ofNullable(input.values().get(Signature.IDEMPOTENCY_KEY)));
  }

  private Object argument(Parameter parameter) throws ReflectiveOperationException {
    Class<?> type = parameter.getType();
    if (parameter.isAnnotationPresent(BeanParam.class)) {
      return bean(type);
    }
    if (parameter.isAnnotationPresent(Context.class)) {
      return type == HttpHeaders.class ? http.headers() : http.request();
    }
    return type.isRecord() ? body(type) : value(parameter, type);
  }

  private Object bean(Class<?> type) throws ReflectiveOperationException {
    Object bean = type.getConstructor().newInstance();
    for (Class<?> level = type; level != Object.class; level = level.getSuperclass()) {
      for (Field field : level.getDeclaredFields()) {
        if (field.isAnnotationPresent(PathParam.class)
            || field.isAnnotationPresent(QueryParam.class)) {
          field.setAccessible(true);
          field.set(bean, value(field, field.getType()));
        }
      }
    }
    if (bean instanceof Call call) {
      call.setRequest(http.request());
    }
    return bean;
  }

  private Object value(AnnotatedElement parameter, Class<?> type) {
    PathParam path = parameter.getAnnotation(PathParam.class);
    if (path != null) {
      return pathValue(path.value());
    }
    String name = parameter.getAnnotation(QueryParam.class).value();
    DefaultValue otherwise = parameter.getAnnotation(DefaultValue.class);
    String text = input.values().getOrDefault(name, otherwise == null ? null : otherwise.value());
    if (type != boolean.class) {
      return text;
    }
    QueryValues.requireFlag(name, text);
    return Boolean.valueOf(text);
  }

  private String pathValue(String parameter) {
    return input.values().get(Route.argument(parameter));
  }

  private Object body(Class<?> type) {
    InputStream body = new ByteArrayInputStream(Json.write(input.body()));
    return Json.readPart(
        BodyLimitFilter.limit(body, BodyLimitFilter.limitOf(route.method())), type);
  }
}

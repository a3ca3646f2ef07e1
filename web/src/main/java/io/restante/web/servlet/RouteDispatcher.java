package io.restante.web.servlet;

import io.restante.web.route.RouteNames;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.jboss.resteasy.core.ResourceMethodInvoker;
import org.jboss.resteasy.core.ResourceMethodRegistry;
import org.jboss.resteasy.core.SynchronousDispatcher;
import org.jboss.resteasy.core.registry.SegmentNode;
import org.jboss.resteasy.specimpl.ResteasyUriInfo;
import org.jboss.resteasy.spi.HttpRequest;
import org.jboss.resteasy.spi.HttpResponse;
import org.jboss.resteasy.spi.ResourceInvoker;

/**
 * A dispatcher that remembers which route RESTEasy has found for a form of request. RESTEasy sorts
 * the resource classes and tries a regular expression for each, and its own cache leaves out paths
 * with parameters.
 */
final class RouteDispatcher extends SynchronousDispatcher {
  private static final int MAX_FORMS = 2_048;

  /** Forms with longer headers are not remembered. */
  private static final int MAX_CHARACTERS = 512;

  private final Map<Form, Match> matches = new ConcurrentHashMap<>();
  private final Map<Class<?>, Object> resources = new ConcurrentHashMap<>();
  private final PathShapes shapes;

  /** Everything that decides the route of a request. The headers may be null. */
  private record Form(String method, List<String> shape, String contentType, String accept) {}

  /**
   * @param mediaType that of the response
   * @param parameters the names of the path parameters, by the index of their segment
   */
  private record Match(
      ResourceMethodInvoker route, Object mediaType, Map<Integer, String> parameters) {}

  RouteDispatcher(SynchronousDispatcher original) {
    super(original.getProviderFactory(), (ResourceMethodRegistry) original.getRegistry());
    original.getDefaultContextObjects().forEach(defaultContextObjects::putIfAbsent);
    unwrappedExceptions.addAll(original.getUnwrappedExceptions());
    shapes = new PathShapes(((ResourceMethodRegistry) registry).getBounded().keySet());
  }

  @Override
  public ResourceInvoker getInvoker(HttpRequest request) {
    ResteasyUriInfo uri = (ResteasyUriInfo) request.getUri();
    String[] segments = PathShapes.segments(uri.getMatchingPath());
    Form form =
        new Form(
            request.getHttpMethod(),
            shapes.shape(segments),
            request.getHttpHeaders().getHeaderString(HttpHeaders.CONTENT_TYPE),
            request.getHttpHeaders().getHeaderString(HttpHeaders.ACCEPT));
    Match match = matches.get(form);
    if (match == null) {
      return find(request, form);
    }
    request.setAttribute(SegmentNode.RESTEASY_CHOSEN_ACCEPT, match.mediaType());
    match.parameters().forEach((index, name) -> uri.addEncodedPathParameter(name, segments[index]));
    return match.route();
  }

  private ResourceInvoker find(HttpRequest request, Form form) {
    ResourceInvoker found = super.getInvoker(request);
    if (found instanceof ResourceMethodInvoker route
        && isShort(form.contentType())
        && isShort(form.accept())) {
      if (matches.size() >= MAX_FORMS) {
        matches.clear();
      }
      matches.put(
          form,
          new Match(
              route,
              request.getAttribute(SegmentNode.RESTEASY_CHOSEN_ACCEPT),
              PathShapes.parameters(RouteNames.template(route.getMethod()))));
    }
    return found;
  }

  private static boolean isShort(String header) {
    return header == null || header.length() <= MAX_CHARACTERS;
  }

  /** Calls a route that returns a stage without asking CDI for its resource each time. */
  @Override
  public void invoke(HttpRequest request, HttpResponse response, ResourceInvoker invoker) {
    if (!(invoker instanceof ResourceMethodInvoker route)
        || route.getReturnType() != CompletionStage.class) {
      super.invoke(request, response, invoker);
      return;
    }
    ((RouteRequest) request).expectStage();
    try {
      Response early = route.invoke(request, response, resource(route.getResourceClass()));
      if (early != null) {
        writeResponse(request, response, early);
      }
    } catch (CompletionException failure) {
      writeException(request, response, failure.getCause(), unwritten -> {});
    } catch (RuntimeException refusal) {
      writeException(request, response, refusal, unwritten -> {});
    }
  }

  /** All resources are application-scoped. */
  private Object resource(Class<?> type) {
    return resources.computeIfAbsent(type, key -> CDI.current().select(key).get());
  }
}

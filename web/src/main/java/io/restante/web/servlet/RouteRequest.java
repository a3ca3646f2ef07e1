package io.restante.web.servlet;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Locale;
import org.jboss.resteasy.core.SynchronousDispatcher;
import org.jboss.resteasy.plugins.server.servlet.Servlet3AsyncHttpRequest;
import org.jboss.resteasy.specimpl.ResteasyHttpHeaders;
import org.jboss.resteasy.specimpl.ResteasyUriInfo;
import org.jboss.resteasy.spi.HttpResponse;

/** A request whose way to be suspended depends on its route. */
final class RouteRequest extends Servlet3AsyncHttpRequest {
  RouteRequest(
      HttpServletRequest request,
      HttpServletResponse response,
      HttpResponse answer,
      ResteasyHttpHeaders headers,
      ResteasyUriInfo uri,
      SynchronousDispatcher dispatcher) {
    super(
        request,
        response,
        request.getServletContext(),
        answer,
        headers,
        uri,
        request.getMethod().toUpperCase(Locale.ROOT),
        dispatcher);
  }

  /** Prepares for a route that returns a stage. */
  void expectStage() {
    asynchronousContext = new StageContext(dispatcher, this, httpResponse, request);
  }
}

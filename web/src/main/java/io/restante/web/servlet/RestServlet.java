package io.restante.web.servlet;

import jakarta.servlet.ServletConfig;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jboss.resteasy.core.SynchronousDispatcher;
import org.jboss.resteasy.plugins.server.servlet.HttpServlet30Dispatcher;
import org.jboss.resteasy.specimpl.ResteasyHttpHeaders;
import org.jboss.resteasy.specimpl.ResteasyUriInfo;
import org.jboss.resteasy.spi.HttpRequest;
import org.jboss.resteasy.spi.HttpResponse;

/** RESTEasy's servlet with a {@link RouteDispatcher}. */
final class RestServlet extends HttpServlet30Dispatcher {
  private static final long serialVersionUID = 1L;

  @Override
  public void init(ServletConfig config) throws ServletException {
    super.init(config);
    servletContainerDispatcher.setDispatcher(
        new RouteDispatcher((SynchronousDispatcher) getDispatcher()));
  }

  @Override
  protected HttpRequest createHttpRequest(
      String method,
      HttpServletRequest request,
      ResteasyHttpHeaders headers,
      ResteasyUriInfo uri,
      HttpResponse answer,
      HttpServletResponse response) {
    return new RouteRequest(
        request, response, answer, headers, uri, (SynchronousDispatcher) getDispatcher());
  }
}

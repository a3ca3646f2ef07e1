package io.restante.web.mcp;

import io.restante.web.request.RequestFacts;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.core.HttpHeaders;
import org.jboss.resteasy.spi.ResteasyProviderFactory;

/** The HTTP request of a message. Unlike the proxies that JAX-RS injects, any thread can use it. */
record HttpExchange(HttpServletRequest request, HttpHeaders headers, RequestFacts facts) {

  /** Returns the request that this thread handles. */
  static HttpExchange current() {
    ResteasyProviderFactory context = ResteasyProviderFactory.getInstance();
    HttpServletRequest request = context.getContextData(HttpServletRequest.class);
    return new HttpExchange(
        request, context.getContextData(HttpHeaders.class), RequestFacts.of(request));
  }
}

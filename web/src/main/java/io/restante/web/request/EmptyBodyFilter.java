package io.restante.web.request;

import io.undertow.servlet.handlers.ServletRequestContext;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.PreMatching;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.ext.Provider;

/**
 * The filter that makes a request without a body one with the JSON {@code {}}. Clients send such a
 * request with no media type, or with that of a form. Only a CloudEvent keeps its media type.
 */
@Provider
@PreMatching
public class EmptyBodyFilter implements ContainerRequestFilter {

  @Override
  public void filter(ContainerRequestContext request) {
    if (isEmpty(request) && request.getHeaderString("ce-specversion") == null) {
      request.getHeaders().putSingle(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_JSON);
    }
  }

  static boolean isEmpty(ContainerRequestContext request) {
    String length = request.getHeaderString(HttpHeaders.CONTENT_LENGTH);
    return length == null
        ? ServletRequestContext.requireCurrent().getExchange().isRequestComplete()
        : length.equals("0");
  }
}

package io.restante.web.request;

import io.restante.access.Caller;
import io.restante.web.error.ProblemMapper;
import io.undertow.servlet.handlers.ServletRequestContext;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Map;
import java.util.Optional;

/**
 * The caller and the parameters of a request.
 *
 * @param route the method and the template of the path, such as {@code PUT /v1/domains/{domain}}
 * @param parameters the path parameters
 * @param idempotencyKey the header Idempotency-Key
 */
public record RequestFacts(
    String requestId,
    Caller caller,
    String route,
    Map<String, String> parameters,
    Optional<String> idempotencyKey) {
  private static final String ATTRIBUTE = RequestFacts.class.getName();
  private static final String ADDRESS = ATTRIBUTE + ".address";

  public static RequestFacts of(HttpServletRequest request) {
    return (RequestFacts) request.getAttribute(ATTRIBUTE);
  }

  /** Makes these the facts of a request. */
  public void attachTo(HttpServletRequest request) {
    request.setAttribute(ATTRIBUTE, this);
  }

  /** Returns the request that this thread handles. Unlike an injected one, it is no proxy. */
  static HttpServletRequest currentRequest() {
    return ServletRequestContext.requireCurrent().getOriginalRequest();
  }

  static void attachAddress(HttpServletRequest request, String address) {
    request.setAttribute(ADDRESS, address);
  }

  /** Returns the address of the client, as rate limits count it. */
  static String address(HttpServletRequest request) {
    return (String) request.getAttribute(ADDRESS);
  }

  static String requestId(HttpServletRequest request) {
    return (String) request.getAttribute(ProblemMapper.REQUEST_ID);
  }
}

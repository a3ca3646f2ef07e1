package io.restante.web.request;

import io.restante.access.Caller;
import io.restante.platform.precondition.Precondition;
import io.restante.web.error.ProblemMapper;
import io.undertow.servlet.handlers.ServletRequestContext;
import jakarta.servlet.http.HttpServletRequest;
import java.util.HashMap;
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

  /** Returns the facts with a precondition, so that a retry must repeat it like the path. */
  public RequestFacts with(Precondition precondition) {
    if (precondition.equals(Precondition.NONE)) {
      return this;
    }
    Map<String, String> all = new HashMap<>(parameters);
    all.put("precondition", precondition.expected());
    return new RequestFacts(requestId, caller, route, all, idempotencyKey);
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

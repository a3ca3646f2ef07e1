package io.restante.web.call;

import io.restante.access.Caller;
import io.restante.web.request.RequestFacts;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;

/** A request for a path in a domain, with its caller. */
public class Call {
  @PathParam("domain")
  private String domain;

  private HttpServletRequest http;
  private RequestFacts facts;

  /** Reads the facts at once, because a route may need them after its thread has returned. */
  @Context
  public void setRequest(HttpServletRequest request) {
    http = request;
    facts = RequestFacts.of(request);
  }

  public String domain() {
    return domain;
  }

  public RequestFacts facts() {
    return facts;
  }

  public Caller caller() {
    return facts.caller();
  }

  public HttpServletRequest http() {
    return http;
  }

  /** Returns a header of the request, or null. */
  public String header(String name) {
    return http.getHeader(name);
  }
}

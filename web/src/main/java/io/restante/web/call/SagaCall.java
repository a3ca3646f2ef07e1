package io.restante.web.call;

import io.restante.saga.SagaAddress;
import jakarta.ws.rs.PathParam;

/** A request for a saga. */
public class SagaCall extends Call {
  @PathParam("saga")
  private String saga;

  /** Returns the address, or refuses names that are not valid. */
  public SagaAddress address() {
    return new SagaAddress(domain(), saga);
  }
}

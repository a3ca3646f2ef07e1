package io.restante.web.call;

import io.restante.record.CollectionAddress;
import jakarta.ws.rs.PathParam;

/** A request for a collection. */
public class CollectionCall extends Call {
  @PathParam("collection")
  private String collection;

  /** Returns the address, or refuses names that are not valid. */
  public CollectionAddress address() {
    return new CollectionAddress(domain(), collection);
  }
}

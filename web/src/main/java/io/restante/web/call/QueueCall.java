package io.restante.web.call;

import io.restante.queue.QueueAddress;
import jakarta.ws.rs.PathParam;

/** A request for a queue. */
public class QueueCall extends Call {
  @PathParam("queue")
  private String queue;

  /** Returns the address, or refuses names that are not valid. */
  public QueueAddress address() {
    return new QueueAddress(domain(), queue);
  }
}

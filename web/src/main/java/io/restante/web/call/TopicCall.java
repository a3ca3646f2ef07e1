package io.restante.web.call;

import io.restante.topic.TopicAddress;
import jakarta.ws.rs.PathParam;

/** A request for a topic. */
public class TopicCall extends Call {
  @PathParam("topic")
  private String topic;

  /** Returns the address, or refuses names that are not valid. */
  public TopicAddress address() {
    return new TopicAddress(domain(), topic);
  }
}

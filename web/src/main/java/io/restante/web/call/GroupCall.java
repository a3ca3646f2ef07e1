package io.restante.web.call;

import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import jakarta.ws.rs.PathParam;

/** A request for a group. */
public class GroupCall extends Call {
  @PathParam("topic")
  private String topic;

  @PathParam("group")
  private String group;

  /** Returns the address, or refuses names that are not valid. */
  public GroupAddress address() {
    return new GroupAddress(new TopicAddress(domain(), topic), group);
  }
}

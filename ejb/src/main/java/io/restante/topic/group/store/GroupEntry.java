package io.restante.topic.group.store;

import io.restante.engine.resource.ResourceDirectory;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.topic.GroupAddress;

/**
 * The entry of a group in the {@link ResourceDirectory}.
 *
 * @param id the id of the group. A new group with the same name gets another id
 */
public record GroupEntry(long id, long topicId, GroupAddress address)
    implements ResourceDirectory.Entry {
  public ResourceId resource() {
    return ResourceKind.GROUP.resource(id);
  }

  public ResourceId topic() {
    return ResourceKind.TOPIC.resource(topicId);
  }
}

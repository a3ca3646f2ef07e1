package io.restante.topic.store;

import io.restante.access.Protection;
import io.restante.engine.body.ProtectionColumn;
import io.restante.engine.resource.ResourceDirectory;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.topic.TopicAddress;

/**
 * The entry of a topic in the {@link ResourceDirectory}.
 *
 * @param id the id of the topic. A new topic with the same name gets another id
 */
public record TopicEntry(long id, TopicAddress address, Protection protection)
    implements ResourceDirectory.Entry {

  /** For queries, with the text of the column {@code protection}. */
  public TopicEntry(long id, TopicAddress address, String protection) {
    this(id, address, ProtectionColumn.read(protection));
  }

  public ResourceId resource() {
    return ResourceKind.TOPIC.resource(id);
  }
}

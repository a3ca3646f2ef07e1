package io.restante.queue.store;

import io.restante.queue.QueueAddress;
import io.restante.resource.ResourceDirectory;
import io.restante.resource.ResourceId;
import io.restante.resource.ResourceKind;

/**
 * The entry of a queue in the {@link ResourceDirectory}.
 *
 * @param id the id of the queue. A new queue with the same name gets another id
 * @param incarnation delivery tokens are valid for one incarnation
 */
public record QueueEntry(long id, QueueAddress address, String incarnation)
    implements ResourceDirectory.Entry {
  public ResourceId resource() {
    return ResourceKind.QUEUE.resource(id);
  }
}

package io.restante.queue.store;

import io.restante.access.Protection;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.body.ProtectionColumn;
import io.restante.engine.resource.ResourceDirectory;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.queue.QueueAddress;

/**
 * The entry of a queue in the {@link ResourceDirectory}.
 *
 * @param id the id of the queue. A new queue with the same name gets another id
 * @param incarnation delivery tokens are valid for one incarnation
 */
public record QueueEntry(long id, QueueAddress address, String incarnation, Protection protection)
    implements ResourceDirectory.Entry {

  /** For queries, with the text of the column {@code protection}. */
  public QueueEntry(long id, QueueAddress address, String incarnation, String protection) {
    this(id, address, incarnation, ProtectionColumn.read(protection));
  }

  /** Requires that this queue protects all parts that the source of a move protects. */
  public void requireProtectionOf(QueueEntry source) {
    ProtectedContent.requireKept(source.address, source.protection, address, protection);
  }

  public ResourceId resource() {
    return ResourceKind.QUEUE.resource(id);
  }
}

package io.restante.queue.service;

import io.restante.engine.command.Command;
import io.restante.engine.resource.ResourceId;
import io.restante.queue.store.QueueEntry;
import java.util.Collection;
import java.util.List;

/** A command that locks one queue. */
public interface QueueCommand<T> extends Command<T> {
  QueueEntry queue();

  @Override
  default Collection<ResourceId> resources() {
    return List.of(queue().resource());
  }
}

package io.restante.queue.service;

import io.restante.engine.resource.ResourceDirectory;
import io.restante.queue.QueueAddress;
import io.restante.queue.store.QueueEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Finds queues by their address, and caches their entries on this node. */
@ApplicationScoped
public class QueueDirectory extends ResourceDirectory<QueueAddress, QueueEntry> {
  @Inject private QueueReader reader;

  @Override
  protected Optional<QueueEntry> read(QueueAddress address) {
    return reader.find(address);
  }

  @Override
  protected List<QueueEntry> read(Collection<Long> ids) {
    return reader.entries(ids);
  }
}

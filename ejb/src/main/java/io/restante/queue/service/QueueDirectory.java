package io.restante.queue.service;

import io.restante.engine.resource.ResourceDirectory;
import io.restante.engine.resource.ResourceKind;
import io.restante.mailbox.service.ReportQueues;
import io.restante.queue.QueueAddress;
import io.restante.queue.store.QueueEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds queues by their address, and caches their entries on this node. */
@ApplicationScoped
public class QueueDirectory extends ResourceDirectory<QueueAddress, QueueEntry>
    implements ReportQueues {
  @Inject private QueueReader reader;

  public QueueDirectory() {
    super(ResourceKind.QUEUE);
  }

  @Override
  public long requireId(QueueAddress queue) {
    return require(queue).id();
  }

  @Override
  protected Optional<QueueEntry> read(QueueAddress address) {
    return reader.find(address);
  }

  @Override
  protected Map<QueueAddress, QueueEntry> read(Collection<Long> ids) {
    return reader.entries(ids).stream()
        .collect(Collectors.toMap(QueueEntry::address, entry -> entry));
  }
}

package io.restante.topic.store;

import io.restante.engine.resource.ResourceDirectory;
import io.restante.topic.TopicAddress;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Finds topics by their address, and caches their entries on this node. */
@ApplicationScoped
public class TopicDirectory extends ResourceDirectory<TopicAddress, TopicEntry> {
  @Inject private TopicEntries reader;

  @Override
  protected Optional<TopicEntry> read(TopicAddress address) {
    return reader.find(address);
  }

  @Override
  protected List<TopicEntry> read(Collection<Long> ids) {
    return reader.entries(ids);
  }
}

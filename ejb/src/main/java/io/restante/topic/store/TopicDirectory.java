package io.restante.topic.store;

import io.restante.engine.resource.ResourceDirectory;
import io.restante.engine.resource.ResourceKind;
import io.restante.topic.TopicAddress;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds topics by their address, and caches their entries on this node. */
@ApplicationScoped
public class TopicDirectory extends ResourceDirectory<TopicAddress, TopicEntry> {
  @Inject private TopicEntries reader;

  public TopicDirectory() {
    super(ResourceKind.TOPIC);
  }

  @Override
  protected Optional<TopicEntry> read(TopicAddress address) {
    return reader.find(address);
  }

  @Override
  protected Map<TopicAddress, TopicEntry> read(Collection<Long> ids) {
    return reader.entries(ids).stream()
        .collect(Collectors.toMap(TopicEntry::address, entry -> entry));
  }
}

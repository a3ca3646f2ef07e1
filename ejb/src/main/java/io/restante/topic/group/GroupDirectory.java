package io.restante.topic.group;

import io.restante.engine.resource.ResourceDirectory;
import io.restante.topic.GroupAddress;
import io.restante.topic.group.store.GroupEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Finds consumer groups by their address, and caches their entries on this node. */
@ApplicationScoped
public class GroupDirectory extends ResourceDirectory<GroupAddress, GroupEntry> {
  @Inject private GroupReader reader;

  @Override
  protected Optional<GroupEntry> read(GroupAddress address) {
    return reader.find(address);
  }

  @Override
  protected List<GroupEntry> read(Collection<Long> ids) {
    return reader.entries(ids);
  }
}

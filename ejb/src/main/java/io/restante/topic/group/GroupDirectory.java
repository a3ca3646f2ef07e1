package io.restante.topic.group;

import io.restante.engine.resource.ResourceDirectory;
import io.restante.engine.resource.ResourceKind;
import io.restante.topic.GroupAddress;
import io.restante.topic.group.store.GroupEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds consumer groups by their address, and caches their entries on this node. */
@ApplicationScoped
public class GroupDirectory extends ResourceDirectory<GroupAddress, GroupEntry> {
  @Inject private GroupReader reader;

  public GroupDirectory() {
    super(ResourceKind.GROUP);
  }

  @Override
  protected Optional<GroupEntry> read(GroupAddress address) {
    return reader.find(address);
  }

  @Override
  protected Map<GroupAddress, GroupEntry> read(Collection<Long> ids) {
    return reader.entries(ids).stream()
        .collect(Collectors.toMap(GroupEntry::address, entry -> entry));
  }
}

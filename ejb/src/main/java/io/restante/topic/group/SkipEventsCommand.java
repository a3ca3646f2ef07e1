package io.restante.topic.group;

import io.restante.engine.command.Command;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.resource.ResourceId;
import io.restante.topic.group.store.GroupEntry;
import java.util.Collection;
import java.util.List;

/**
 * A command that moves an idle group past events that its filter excludes. Returns the last
 * examined position.
 */
public record SkipEventsCommand(GroupEntry group, ExcludedEventRange excluded)
    implements Command<Long> {

  @Override
  public Collection<ResourceId> resources() {
    return List.of(group.resource());
  }

  @Override
  public void declare(UnitOfWork work) {}

  @Override
  public Long execute(UnitOfWork work) {
    LockedGroups groups = LockedGroups.of(work);
    LockedGroup locked = groups.group(group);
    groups.skip(locked, excluded);
    return locked.window().issued();
  }

  @Override
  public boolean waitsForLocks() {
    return false;
  }
}

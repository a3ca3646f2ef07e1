package io.restante.topic.group;

import io.restante.engine.command.Command;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.resource.ResourceId;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.UnfinishedEvent;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;

/**
 * A command that changes events of one group. Administrators run it in their own transaction.
 * Maintenance tasks run it in a batch, where it does not wait for a locked group.
 *
 * @param positions the events that it may change
 */
public record GroupChangeCommand<T>(
    GroupEntry group, Collection<Long> positions, Function<LockedGroup, T> change)
    implements Command<T> {
  @Override
  public Collection<ResourceId> resources() {
    return List.of(group.resource());
  }

  @Override
  public void declare(UnitOfWork work) {
    LockedGroups groups = LockedGroups.of(work);
    positions.forEach(position -> groups.expect(new UnfinishedEvent.Key(group.id(), position)));
  }

  @Override
  public T execute(UnitOfWork work) {
    return change.apply(LockedGroups.of(work).group(group));
  }

  @Override
  public boolean waitsForLocks() {
    return false;
  }
}

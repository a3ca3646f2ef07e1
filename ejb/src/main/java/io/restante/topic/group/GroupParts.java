package io.restante.topic.group;

import io.restante.command.ItemsCommand;
import io.restante.command.UnitOfWork;
import io.restante.command.prepared.Ending;
import io.restante.command.prepared.Part;
import io.restante.command.prepared.PendingWrite;
import io.restante.prepared.PartRow;
import io.restante.queue.message.PinSettlement;
import io.restante.resource.ResourceId;
import io.restante.resource.ResourceKind;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.group.store.UnfinishedEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** The acknowledgements of groups in prepared commits. */
@ApplicationScoped
public class GroupParts implements Part.Reader {
  @Inject private GroupStore store;

  /**
   * @param acknowledgement a command of {@link GroupCommands#acknowledge}
   */
  public static PendingWrite of(ItemsCommand<?> acknowledgement) {
    return new Acknowledgement((SettleEventsCommand) acknowledgement);
  }

  @Override
  public ResourceKind kind() {
    return ResourceKind.GROUP;
  }

  @Override
  public List<Part> read(long resourceId, List<PartRow> rows) {
    return store.entries(List.of(resourceId)).stream()
        .<Part>flatMap(
            group -> rows.stream().map(row -> new Acknowledged(group, row.pinned(), row.fence())))
        .toList();
  }

  private record Acknowledgement(SettleEventsCommand command) implements PendingWrite {
    @Override
    public void announce(UnitOfWork work) {
      command.announce(work);
    }

    @Override
    public Optional<Part> check(UnitOfWork work, List<Part> before) {
      UnfinishedEvent leased =
          LockedGroups.of(work)
              .group(command.group())
              .requireLeased(command.items().get(0).token());
      return Optional.of(new Acknowledged(command.group(), leased.position(), leased.fence()));
    }
  }

  /**
   * The fence names the pin. The generation does not, because a restore raises it and keeps pins.
   */
  private record Acknowledged(GroupEntry group, long position, long fence) implements Part.Pinned {
    @Override
    public ResourceId resource() {
      return group.resource();
    }

    @Override
    public PartRow row() {
      return PartRow.ofPin(resource(), position, fence);
    }

    @Override
    public void announce(UnitOfWork work) {
      LockedGroups.of(work).expect(new UnfinishedEvent.Key(group.id(), position));
    }

    @Override
    public Part hold(UnitOfWork work) {
      LockedGroup locked = LockedGroups.of(work).group(group);
      return new Acknowledged(group, position, locked.pin(locked.events().find(position)).fence());
    }

    @Override
    public boolean isPinned(UnitOfWork work) {
      UnfinishedEvent event = LockedGroups.of(work).group(group).events().find(position);
      return event != null && event.isPinned() && event.fence() == fence;
    }

    @Override
    public void settle(UnitOfWork work, Ending ending) {
      LockedGroup locked = LockedGroups.of(work).group(group);
      PinSettlement end = PinSettlement.of(ending);
      locked.settle(locked.events().find(position), end.how(), end.delivery());
    }
  }
}

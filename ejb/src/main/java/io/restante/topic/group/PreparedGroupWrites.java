package io.restante.topic.group;

import io.restante.engine.command.ItemsCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.command.prepared.CommitOutcome;
import io.restante.engine.command.prepared.CommitPart;
import io.restante.engine.command.prepared.PendingWrite;
import io.restante.engine.command.prepared.PinSettlement;
import io.restante.engine.prepared.PreparedPartRow;
import io.restante.engine.resource.ResourceId;
import io.restante.engine.resource.ResourceKind;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.group.store.UnfinishedEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/**
 * Makes an acknowledgement of a consumer group take effect only if the application's transaction
 * commits (logging last resource). The prepare phase pins the lease, so that it cannot expire. The
 * lease is settled after the decision to commit or abort.
 */
@ApplicationScoped
public class PreparedGroupWrites implements CommitPart.Reader {
  @Inject private GroupStore store;

  /**
   * @param acknowledgement a command of {@link GroupCommands#acknowledge}
   */
  public static PendingWrite of(ItemsCommand<?> acknowledgement) {
    return new PendingAck((SettleEventsCommand) acknowledgement);
  }

  @Override
  public ResourceKind kind() {
    return ResourceKind.GROUP;
  }

  @Override
  public List<CommitPart> read(long resourceId, List<PreparedPartRow> rows) {
    return store.entries(List.of(resourceId)).stream()
        .<CommitPart>flatMap(
            group -> rows.stream().map(row -> new PreparedAck(group, row.pinned(), row.fence())))
        .toList();
  }

  private record PendingAck(SettleEventsCommand command) implements PendingWrite {
    @Override
    public void declare(UnitOfWork work) {
      command.declare(work);
    }

    @Override
    public Optional<CommitPart> check(UnitOfWork work, List<CommitPart> before) {
      UnfinishedEvent leased =
          LockedGroups.of(work)
              .group(command.group())
              .requireLeased(command.items().get(0).token());
      return Optional.of(new PreparedAck(command.group(), leased.position(), leased.fence()));
    }
  }

  /**
   * The fence names the pin. The generation does not, because a restore raises it and keeps pins.
   */
  private record PreparedAck(GroupEntry group, long position, long fence)
      implements CommitPart.Pinned {
    @Override
    public ResourceId resource() {
      return group.resource();
    }

    @Override
    public PreparedPartRow row() {
      return PreparedPartRow.ofPin(resource(), position, fence);
    }

    @Override
    public void declare(UnitOfWork work) {
      LockedGroups.of(work).expect(new UnfinishedEvent.Key(group.id(), position));
    }

    @Override
    public CommitPart hold(UnitOfWork work) {
      LockedGroup locked = LockedGroups.of(work).group(group);
      return new PreparedAck(group, position, locked.pin(locked.events().find(position)).fence());
    }

    @Override
    public boolean isPinned(UnitOfWork work) {
      UnfinishedEvent event = LockedGroups.of(work).group(group).events().find(position);
      return event != null && event.isPinned() && event.fence() == fence;
    }

    @Override
    public void settle(UnitOfWork work, CommitOutcome ending) {
      LockedGroup locked = LockedGroups.of(work).group(group);
      PinSettlement end = PinSettlement.of(ending);
      locked.settle(locked.events().find(position), end.how(), end.delivery());
    }
  }
}

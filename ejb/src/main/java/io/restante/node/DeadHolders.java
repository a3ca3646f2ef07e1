package io.restante.node;

import io.restante.engine.command.Command;
import io.restante.engine.resource.HolderStore;
import io.restante.queue.service.QueueCommands;
import io.restante.topic.group.GroupCommands;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;

/**
 * Reads the leases that an earlier run of this server has left, so that {@link LeaseHolders} can
 * expire them. Outside the call of a bean, each read would keep a connection.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class DeadHolders {
  @Inject private QueueCommands queues;
  @Inject private GroupCommands groups;

  /**
   * Returns the commands that end the leases. Takes no lock.
   *
   * @param until no lease of the holder ends later
   */
  public List<? extends Command<?>> expireLeases(HolderStore.Holder holder, Instant until) {
    return holder.queueId() != null
        ? queues.expireLeases(holder.queueId(), holder.id(), until)
        : groups.expireLeases(holder.groupId(), holder.id());
  }
}

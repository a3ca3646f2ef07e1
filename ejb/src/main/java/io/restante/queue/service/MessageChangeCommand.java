package io.restante.queue.service;

import io.restante.access.audit.AuditEntry;
import io.restante.engine.command.SingleItemCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.resource.ResourceId;
import io.restante.queue.message.MessageDetails;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.ProducerMessageId;
import io.restante.queue.store.QueueEntry;
import java.util.Collection;
import java.util.List;

/**
 * A command that redrives, cancels or parks one message. Its audit record is part of the change.
 */
record MessageChangeCommand(QueueEntry queue, MessageChange change, AuditEntry audit)
    implements SingleItemCommand<MessageDetails> {
  @Override
  public Collection<ResourceId> resources() {
    return List.of(queue.resource());
  }

  @Override
  public void declare(UnitOfWork work) {
    LockedQueues queues = LockedQueues.of(work);
    queues.expect(queue);
    queues.expectStored(id());
  }

  @Override
  public MessageDetails decide(UnitOfWork work) {
    LockedQueues queues = LockedQueues.of(work);
    LockedQueue locked = queues.queue(queue);
    QueueMessage changed = queues.decide(() -> change.applyTo(locked, queues.requireStored(id())));
    work.auditChange(audit.withDetail(MessageChange.describe(changed)));
    return changed.details(null);
  }

  private ProducerMessageId id() {
    return new ProducerMessageId(queue.id(), change.messageId());
  }
}

package io.restante.topic.service;

import io.restante.access.audit.AuditEntry;
import io.restante.engine.command.SingleItemCommand;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.resource.ResourceId;
import io.restante.topic.store.TopicEntry;
import java.util.Collection;
import java.util.List;

/**
 * The member of an atomic command that removes events. It sees the stored checkpoints of groups.
 */
record PurgeCommand(TopicEntry topic, TopicPurge purge, AuditEntry audit)
    implements SingleItemCommand<Purged> {
  @Override
  public Collection<ResourceId> resources() {
    return List.of(topic.resource());
  }

  @Override
  public void declare(UnitOfWork work) {}

  @Override
  public Purged decide(UnitOfWork work) {
    Purged purged = LockedTopics.of(work).purge(topic, purge);
    work.auditChange(audit.withDetail(purge.describe(purged)));
    return purged;
  }
}

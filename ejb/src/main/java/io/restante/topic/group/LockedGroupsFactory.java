package io.restante.topic.group;

import io.restante.engine.command.ParticipantFactory;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.failure.FailureDetailStore;
import io.restante.engine.idempotency.StoredReceiveStore;
import io.restante.engine.resource.ResourceKind;
import io.restante.topic.group.store.BusyKeyStore;
import io.restante.topic.group.store.DeadEventStore;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.group.store.UnfinishedEventStore;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.EventStore;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.security.SecureRandom;

/**
 * Creates the {@link LockedGroups} of each transaction, through which commands read and change the
 * consumer groups that it has locked.
 */
@ApplicationScoped
class LockedGroupsFactory implements ParticipantFactory {
  @Inject private GroupStore groups;
  @Inject private UnfinishedEventStore unfinished;
  @Inject private DeadEventStore dead;
  @Inject private BusyKeyStore keys;
  @Inject private StoredReceiveStore.OfGroups receives;
  @Inject private EventStore events;
  @Inject private FailureDetailStore.OfGroups failures;
  @Inject private EventEncryption encryption;
  private GroupStores stores;

  @PostConstruct
  void start() {
    stores =
        new GroupStores(
            groups,
            unfinished,
            dead,
            keys,
            receives,
            events,
            failures,
            encryption,
            new SecureRandom());
  }

  @Override
  public ResourceKind kind() {
    return ResourceKind.GROUP;
  }

  @Override
  public LockedGroups join(UnitOfWork work) {
    return new LockedGroups(stores, work);
  }
}

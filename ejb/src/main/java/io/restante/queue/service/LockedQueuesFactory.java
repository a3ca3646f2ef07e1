package io.restante.queue.service;

import io.restante.engine.command.ParticipantFactory;
import io.restante.engine.command.ResourceStateCache;
import io.restante.engine.command.UnitOfWork;
import io.restante.engine.failure.FailureDetailStore;
import io.restante.engine.idempotency.StoredReceiveStore;
import io.restante.engine.resource.ResourceKind;
import io.restante.queue.intake.IntakeGateStore;
import io.restante.queue.intake.IntakeStore;
import io.restante.queue.replace.LastValueStore;
import io.restante.queue.store.MessageEncryption;
import io.restante.queue.store.MessageListStore;
import io.restante.queue.store.MessagePlaceStore;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.QueueStore;
import io.restante.queue.store.TimerStore;
import io.restante.queue.subqueue.SubqueueStore;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.security.SecureRandom;

/**
 * Creates the {@link LockedQueues} of each transaction, through which commands read and change the
 * queues that it has locked.
 */
@ApplicationScoped
class LockedQueuesFactory implements ParticipantFactory {
  @Inject private QueueStore queues;
  @Inject private QueueDirectory directory;
  @Inject private MessageStore messages;
  @Inject private MessageListStore lists;
  @Inject private MessagePlaceStore places;
  @Inject private SubqueueStore subqueues;
  @Inject private TimerStore timers;
  @Inject private LastValueStore replaceable;
  @Inject private IntakeGateStore gates;
  @Inject private IntakeStore intake;
  @Inject private StoredReceiveStore.OfQueues receives;
  @Inject private MessageEncryption encryption;
  @Inject private FailureDetailStore.OfQueues failures;
  @Inject private QueueConfig config;
  @Inject private ResourceStateCache memories;
  private QueueStores stores;

  @PostConstruct
  void start() {
    stores =
        new QueueStores(
            queues,
            directory,
            messages,
            lists,
            places,
            subqueues,
            timers,
            new TimerBookmarks(),
            replaceable,
            gates,
            intake,
            receives,
            encryption,
            failures,
            config,
            memories,
            new SecureRandom());
  }

  @Override
  public ResourceKind kind() {
    return ResourceKind.QUEUE;
  }

  @Override
  public LockedQueues join(UnitOfWork work) {
    return new LockedQueues(stores, work);
  }
}

package io.restante.queue.service;

import io.restante.command.ParticipantFactory;
import io.restante.command.RememberedStates;
import io.restante.command.UnitOfWork;
import io.restante.failure.FailureDetails;
import io.restante.queue.store.JpaMessageListStore;
import io.restante.queue.store.JpaMessageStore;
import io.restante.queue.store.JpaPlaceStore;
import io.restante.queue.store.JpaQueueStore;
import io.restante.queue.store.JpaTimerStore;
import io.restante.queue.store.MessageEncryption;
import io.restante.resource.ResourceKind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.security.SecureRandom;
import java.util.random.RandomGenerator;

/** The factory that adds queues to units of work, and has the beans that they need. */
@ApplicationScoped
class LockedQueuesFactory implements ParticipantFactory {
  private final RandomGenerator random = new SecureRandom();

  @Inject private JpaQueueStore queues;
  @Inject private QueueDirectory directory;
  @Inject private JpaMessageStore messages;
  @Inject private JpaMessageListStore lists;
  @Inject private JpaPlaceStore places;
  @Inject private JpaTimerStore timers;
  @Inject private JpaReceiptStore receipts;
  @Inject private MessageEncryption encryption;
  @Inject private FailureDetails.OfQueues failures;
  @Inject private QueueConfig config;
  @Inject private RememberedStates memories;

  @Override
  public ResourceKind kind() {
    return ResourceKind.QUEUE;
  }

  @Override
  public LockedQueues join(UnitOfWork work) {
    return new LockedQueues(this, work);
  }

  JpaQueueStore queues() {
    return queues;
  }

  QueueDirectory directory() {
    return directory;
  }

  JpaMessageStore messages() {
    return messages;
  }

  JpaMessageListStore lists() {
    return lists;
  }

  JpaPlaceStore places() {
    return places;
  }

  JpaTimerStore timers() {
    return timers;
  }

  JpaReceiptStore receipts() {
    return receipts;
  }

  MessageEncryption encryption() {
    return encryption;
  }

  FailureDetails failures() {
    return failures;
  }

  RememberedStates memories() {
    return memories;
  }

  QueueConfig config() {
    return config;
  }

  RandomGenerator random() {
    return random;
  }
}

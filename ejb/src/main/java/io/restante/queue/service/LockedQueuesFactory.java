package io.restante.queue.service;

import io.restante.command.ParticipantFactory;
import io.restante.command.RememberedStates;
import io.restante.command.UnitOfWork;
import io.restante.failure.FailureDetails;
import io.restante.queue.store.MessageEncryption;
import io.restante.queue.store.MessageListStore;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.PlaceStore;
import io.restante.queue.store.QueueStore;
import io.restante.queue.store.TimerStore;
import io.restante.resource.ResourceKind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.security.SecureRandom;
import java.util.random.RandomGenerator;

/** The factory that adds queues to units of work, and has the beans that they need. */
@ApplicationScoped
class LockedQueuesFactory implements ParticipantFactory {
  private final RandomGenerator random = new SecureRandom();

  @Inject private QueueStore queues;
  @Inject private QueueDirectory directory;
  @Inject private MessageStore messages;
  @Inject private MessageListStore lists;
  @Inject private PlaceStore places;
  @Inject private TimerStore timers;
  @Inject private ReceiptStore receipts;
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

  QueueStore queues() {
    return queues;
  }

  QueueDirectory directory() {
    return directory;
  }

  MessageStore messages() {
    return messages;
  }

  MessageListStore lists() {
    return lists;
  }

  PlaceStore places() {
    return places;
  }

  TimerStore timers() {
    return timers;
  }

  ReceiptStore receipts() {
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

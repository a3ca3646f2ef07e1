package io.restante.topic.group;

import io.restante.command.ParticipantFactory;
import io.restante.command.UnitOfWork;
import io.restante.failure.FailureDetails;
import io.restante.resource.ResourceKind;
import io.restante.topic.group.store.BusyKeyStore;
import io.restante.topic.group.store.DeadEventStore;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.group.store.UnfinishedStore;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.EventStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.security.SecureRandom;
import java.util.random.RandomGenerator;

/** The factory that adds groups to units of work, and has the beans that they need. */
@ApplicationScoped
class LockedGroupsFactory implements ParticipantFactory {
  private final RandomGenerator random = new SecureRandom();

  @Inject private GroupStore groups;
  @Inject private UnfinishedStore unfinished;
  @Inject private DeadEventStore dead;
  @Inject private BusyKeyStore keys;
  @Inject private EventReceipts receipts;
  @Inject private EventStore events;
  @Inject private FailureDetails.OfGroups failures;
  @Inject private EventEncryption encryption;

  @Override
  public ResourceKind kind() {
    return ResourceKind.GROUP;
  }

  @Override
  public LockedGroups join(UnitOfWork work) {
    return new LockedGroups(this, work);
  }

  GroupStore groups() {
    return groups;
  }

  UnfinishedStore unfinished() {
    return unfinished;
  }

  DeadEventStore dead() {
    return dead;
  }

  BusyKeyStore keys() {
    return keys;
  }

  EventReceipts receipts() {
    return receipts;
  }

  EventStore events() {
    return events;
  }

  EventEncryption encryption() {
    return encryption;
  }

  FailureDetails failures() {
    return failures;
  }

  RandomGenerator random() {
    return random;
  }
}

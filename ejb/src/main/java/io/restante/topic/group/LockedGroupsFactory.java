package io.restante.topic.group;

import io.restante.command.ParticipantFactory;
import io.restante.command.UnitOfWork;
import io.restante.failure.FailureDetails;
import io.restante.resource.ResourceKind;
import io.restante.topic.group.store.JpaBusyKeyStore;
import io.restante.topic.group.store.JpaDeadEventStore;
import io.restante.topic.group.store.JpaGroupStore;
import io.restante.topic.group.store.JpaUnfinishedStore;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.JpaEventStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.security.SecureRandom;
import java.util.random.RandomGenerator;

/** The factory that adds groups to units of work, and has the beans that they need. */
@ApplicationScoped
class LockedGroupsFactory implements ParticipantFactory {
  private final RandomGenerator random = new SecureRandom();

  @Inject private JpaGroupStore groups;
  @Inject private JpaUnfinishedStore unfinished;
  @Inject private JpaDeadEventStore dead;
  @Inject private JpaBusyKeyStore keys;
  @Inject private EventReceipts receipts;
  @Inject private JpaEventStore events;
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

  JpaGroupStore groups() {
    return groups;
  }

  JpaUnfinishedStore unfinished() {
    return unfinished;
  }

  JpaDeadEventStore dead() {
    return dead;
  }

  JpaBusyKeyStore keys() {
    return keys;
  }

  EventReceipts receipts() {
    return receipts;
  }

  JpaEventStore events() {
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

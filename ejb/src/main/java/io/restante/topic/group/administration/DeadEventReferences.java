package io.restante.topic.group.administration;

import io.restante.engine.command.CommandTransaction;
import io.restante.engine.outbox.DeadLetterRedriver;
import io.restante.engine.outbox.DeadLetterReference;
import io.restante.engine.outbox.OutboxSubjectNames;
import io.restante.identifier.Ids;
import io.restante.topic.group.GroupChangeCommand;
import io.restante.topic.group.store.DeadEvent;
import io.restante.topic.group.store.DeadEventStore;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.store.EventId;
import io.restante.topic.store.EventStore;
import io.restante.topic.store.StoredEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** The references to dead letters of groups in the broker: their names, and their redrive. */
@ApplicationScoped
class DeadEventReferences implements DeadLetterRedriver, OutboxSubjectNames {

  @Inject private GroupStore groups;
  @Inject private DeadEventStore store;
  @Inject private EventStore events;
  @Inject private CommandTransaction transaction;

  @Override
  public String subjectType() {
    return DeadEvent.KIND;
  }

  @Override
  public OutboxSubjectNames.Name nameOf(long groupId) {
    return entry(groupId)
        .map(
            group ->
                new OutboxSubjectNames.Name(group.address().domain(), group.address().resource()))
        .orElse(OutboxSubjectNames.Name.NONE);
  }

  @Override
  public boolean handles(String kind) {
    return kind.equals(DeadEvent.KIND);
  }

  /** Locks the group, and then reads its dead letter. */
  @Override
  public boolean redrive(DeadLetterReference reference) {
    if (!Ids.isValid(reference.messageId())) {
      throw new IllegalArgumentException("The property messageId is not the id of an event.");
    }
    return groups
        .lock(reference.id())
        .flatMap(locked -> entry(reference.id()))
        .map(group -> redrive(group, reference))
        .orElse(false);
  }

  private boolean redrive(GroupEntry group, DeadLetterReference reference) {
    List<DeadEvent> dead = meant(group, reference);
    List<Long> positions = dead.stream().map(DeadEvent::position).toList();
    return transaction.runWithCaller(
            new GroupChangeCommand<>(group, positions, locked -> locked.redrive(dead)))
        > 0;
  }

  @Override
  public boolean isCurrent(DeadLetterReference reference) {
    return Ids.isValid(reference.messageId())
        && entry(reference.id()).filter(group -> !meant(group, reference).isEmpty()).isPresent();
  }

  /** Returns the dead letter of a reference, or none. */
  private List<DeadEvent> meant(GroupEntry group, DeadLetterReference reference) {
    List<Long> positions =
        events.published(List.of(new EventId(group.topicId(), reference.messageId()))).stream()
            .map(StoredEvent::position)
            .toList();
    return store.at(group.id(), positions).stream()
        .filter(each -> !each.redriven() && each.generation() == reference.generation())
        .toList();
  }

  private Optional<GroupEntry> entry(long groupId) {
    return groups.entries(List.of(groupId)).stream().findFirst();
  }
}

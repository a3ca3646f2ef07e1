package io.restante.delivery.deadletter;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.body.MessageBody;
import io.restante.engine.body.MessageHead;
import io.restante.engine.command.Command;
import io.restante.engine.deadletter.DeadLetterRoute;
import io.restante.engine.deadletter.DeadLetterRouting;
import io.restante.engine.failure.FailureDetailStore;
import io.restante.engine.failure.FailureKey;
import io.restante.queue.Subqueue;
import io.restante.topic.PublishedEvent;
import io.restante.topic.TopicAddress;
import io.restante.topic.group.GroupChangeCommand;
import io.restante.topic.group.LockedGroup;
import io.restante.topic.group.store.DeadEvent;
import io.restante.topic.group.store.DeadEventStore;
import io.restante.topic.group.store.GroupEntry;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.store.EventEncryption;
import io.restante.topic.store.EventStore;
import io.restante.topic.store.StoredEvent;
import io.restante.topic.store.TopicDirectory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Opens a {@link DeadLetterCursor} over the dead letters of a consumer group. The events stay in
 * their topic.
 */
@ApplicationScoped
class GroupDeadLetterReader {
  @Inject private GroupStore groups;
  @Inject private TopicDirectory topics;
  @Inject private DeadEventStore dead;
  @Inject private EventStore events;
  @Inject private EventEncryption encryption;
  @Inject private FailureDetailStore.OfGroups failures;

  /** Returns nothing if the group is deleted. */
  Optional<DeadLetterCursor<?>> open(DeadLetterRoute route) {
    return groups.entries(List.of(route.source().id())).stream().findAny().map(GroupCursor::new);
  }

  /** A message has no type, so that of the event becomes the header that JMS shows as its type. */
  private static MessageBody content(PublishedEvent event) {
    Map<String, String> headers = new HashMap<>(event.headers());
    headers.putIfAbsent(MessageHead.SUBJECT, event.type());
    return new MessageBody(event.payload(), headers, event.contentType(), event.amqp());
  }

  private static List<Long> positions(List<DeadEvent> letters) {
    return letters.stream().map(DeadEvent::position).toList();
  }

  private final class GroupCursor implements DeadLetterCursor<DeadEvent> {
    private final GroupEntry group;
    private long after;

    GroupCursor(GroupEntry group) {
      this.group = group;
    }

    @Override
    public DeadLetterRouting.Source source() {
      TopicAddress topic = group.address().topic();
      return new DeadLetterRouting.Source(
          group.resource(), group.address(), topic, topics.require(topic).protection());
    }

    @Override
    public Page<DeadEvent> next() {
      List<DeadEvent> found = dead.page(group.id(), after, null, false, PAGE_SIZE);
      after = found.isEmpty() ? after : found.get(found.size() - 1).position();
      return new Page<>(found, found.size() < PAGE_SIZE);
    }

    @Override
    public long number(DeadEvent letter) {
      return letter.position();
    }

    @Override
    public List<Stored> read(List<DeadEvent> letters, long maxBytes) {
      Map<Long, StoredEvent> stored = events.at(group.topicId(), positions(letters));
      List<DeadEvent> taken = DeadEvent.firstWithin(letters, stored, maxBytes);
      Map<Long, EncryptedBody> bodies = events.bodies(group.topicId(), positions(taken));
      Map<FailureKey, String> details =
          failures.find(taken.stream().map(DeadEvent::failure).collect(Collectors.toSet()));
      List<Stored> read = new ArrayList<>();
      for (DeadEvent letter : taken) {
        StoredEvent event = stored.get(letter.position());
        EncryptedBody body = bodies.get(letter.position());
        read.add(
            event == null || body == null
                ? withoutEvent(letter)
                : () -> copyOf(letter, encryption.decrypt(event, body), details));
      }
      return read;
    }

    /** The event may be removed only after its dead letter has ended. Otherwise it is lost. */
    private Stored withoutEvent(DeadEvent letter) {
      if (dead.at(group.id(), List.of(letter.position())).isEmpty()) {
        return Optional::empty;
      }
      return () -> {
        throw DeadEvent.lost();
      };
    }

    private Optional<DecryptedDeadLetter> copyOf(
        DeadEvent letter, PublishedEvent event, Map<FailureKey, String> details) {
      String detail = details.get(letter.failure());
      return Optional.of(
          new DecryptedDeadLetter(
              event.eventId(),
              content(event),
              event.key(),
              Subqueue.PLAIN,
              0,
              0,
              new DecryptedDeadLetter.Cause(letter.reason(), detail, null)));
    }

    @Override
    public Command<?> finish(List<DeadEvent> letters, Predicate<DeadEvent> sendsCopy) {
      List<Long> positions = positions(letters);
      return new GroupChangeCommand<>(
          group,
          positions,
          locked ->
              locked.discard(
                  dead.at(group.id(), positions).stream()
                      .filter(letters::contains)
                      .filter(sendsCopy)
                      .toList()));
    }

    @Override
    public Optional<Command<?>> afterwards() {
      return Optional.of(new GroupChangeCommand<>(group, List.of(), LockedGroup::resumeAfterMove));
    }
  }
}

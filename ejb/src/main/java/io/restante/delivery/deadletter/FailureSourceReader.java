package io.restante.delivery.deadletter;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.Protection;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.ProtectedContent;
import io.restante.identifier.Address;
import io.restante.inbox.service.FailureSources;
import io.restante.queue.QueueAddress;
import io.restante.queue.store.QueueStore;
import io.restante.topic.GroupAddress;
import io.restante.topic.TopicAddress;
import io.restante.topic.store.TopicStore;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.Optional;

/**
 * Gives the failures in the inbox the readers that the detail of a nack has. A reference is {@code
 * id/domain/queues/name} or {@code id/domain/topics/name/groups/name}, with the id of the queue or
 * topic. Takes no lock.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
public class FailureSourceReader implements FailureSources {
  @Inject private QueueStore queues;
  @Inject private TopicStore topics;
  @Inject private AccessControl access;
  @Inject private ProtectedContent protectedContent;

  /** The queue or topic that has the payloads of a source. */
  private record Content(long id, Address address, Protection protection) {}

  @Override
  public Optional<String> reference(Address source) {
    return contentOf(source)
        .map(content -> content.id() + "/" + source.domain() + "/" + source.resource());
  }

  @Override
  public Optional<Boolean> mayRead(Caller caller, String reference) {
    String[] parts = reference.split("/", -1);
    Address source =
        parts[2].equals("queues")
            ? new QueueAddress(parts[1], parts[3])
            : new GroupAddress(new TopicAddress(parts[1], parts[3]), parts[5]);
    return contentOf(source)
        .filter(content -> content.id() == Long.parseLong(parts[0]))
        .map(
            content ->
                reads(caller, source)
                    && protectedContent.mayRead(caller, content.address(), content.protection()));
  }

  private Optional<Content> contentOf(Address source) {
    if (source instanceof GroupAddress group) {
      return topics
          .find(group.topic())
          .map(topic -> new Content(topic.id(), topic.address(), topic.protection()));
    }
    return source instanceof QueueAddress address
        ? queues.find(address).map(queue -> new Content(queue.id(), address, queue.protection()))
        : Optional.empty();
  }

  private boolean reads(Caller caller, Address source) {
    return source instanceof GroupAddress group
        ? access.allows(caller, Capability.GROUP_CONSUME, group)
            || access.allows(caller, Capability.TOPIC_READ, group.topic())
        : access.allows(caller, Capability.QUEUE_CONSUME, source)
            || access.allows(caller, Capability.QUEUE_READ, source);
  }
}

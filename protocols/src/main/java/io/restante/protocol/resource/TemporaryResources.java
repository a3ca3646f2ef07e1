package io.restante.protocol.resource;

import io.restante.access.Caller;
import io.restante.access.service.TemporaryNames;
import io.restante.defaults.JmsPolicies;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.mailbox.MailboxAddress;
import io.restante.platform.database.TransactionRetry;
import io.restante.queue.QueueAddress;
import io.restante.queue.administration.TemporaryQueues;
import io.restante.queue.service.QueueDirectory;
import io.restante.queue.store.QueueEntry;
import io.restante.topic.EventFilter;
import io.restante.topic.GroupAddress;
import io.restante.topic.GroupSettings;
import io.restante.topic.TopicAddress;
import io.restante.topic.administration.TemporaryTopics;
import io.restante.topic.group.administration.TemporaryGroups;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.UUID;

/** The queues, topics and groups that exist as long as a connection or a consumer. */
@ApplicationScoped
public class TemporaryResources {
  @Inject private TemporaryQueues queues;
  @Inject private TemporaryTopics topics;
  @Inject private TemporaryGroups groups;
  @Inject private QueueDirectory directory;
  @Inject private TransactionRetry retry;
  @Inject private DeadLetterDefaults defaults;

  /**
   * A temporary resource, as its owner keeps it.
   *
   * @param consumer null, unless the resource is a group
   */
  public record Handle(Address address, UUID consumer) {}

  /** Returns true if a resource has the name of a temporary one. */
  public static boolean hasTemporaryName(Address resource) {
    String path = resource.resource();
    return !(resource instanceof MailboxAddress)
        && path.startsWith(TemporaryNames.PREFIX, path.lastIndexOf('/') + 1);
  }

  /** Returns the refusal of a consumer of a temporary queue or topic that is not its own. */
  public static RestanteException ofAnotherConnection() {
    return new RestanteException(
        ErrorCode.FORBIDDEN,
        "Only the connection that has created a temporary queue or topic receives from it.");
  }

  /** Creates a queue or a topic in the domain {@code main}. */
  public Handle create(Caller caller, boolean isTopic) {
    return new Handle(
        retry.call(() -> isTopic ? topics.create(caller) : queues.create(caller).address()), null);
  }

  /** Adds a consumer to a temporary group. The first one creates it. */
  public Handle join(Caller caller, GroupAddress group, String selector, UUID consumer) {
    GroupSettings settings =
        JmsPolicies.GROUP
            .withFilter(EventFilter.ALL.withSelector(selector))
            .withDeadLetterQueue(defaults.ofGroup(caller, group));
    retry.run(() -> groups.join(caller, group, settings, consumer));
    return new Handle(group, consumer);
  }

  /** Returns true if a source is a temporary queue or topic. */
  public boolean isTemporary(Address source) {
    return source instanceof TopicAddress topic
        ? topics.isTemporary(topic)
        : queue(source).isPresent();
  }

  /** Extends a resource, if it still exists. */
  public void extend(Handle held) {
    retry.run(
        () -> {
          if (held.address() instanceof GroupAddress group) {
            groups.extend(group);
          } else if (held.address() instanceof TopicAddress topic) {
            topics.extend(topic);
          } else {
            queue(held.address()).ifPresent(queues::extend);
          }
        });
  }

  /** Deletes a resource, unless it is a group with another consumer. */
  public void end(Caller owner, Handle held) {
    retry.run(
        () -> {
          if (held.address() instanceof GroupAddress group) {
            groups.leave(owner, group, held.consumer());
          } else if (held.address() instanceof TopicAddress topic) {
            topics.delete(topic, owner.principalId());
          } else {
            queue(held.address()).ifPresent(queue -> queues.delete(queue, owner.principalId()));
          }
        });
  }

  private Optional<QueueEntry> queue(Address source) {
    try {
      return source instanceof QueueAddress queue && hasTemporaryName(queue)
          ? Optional.of(directory.require(queue)).filter(queues::isTemporary)
          : Optional.empty();
    } catch (NotFoundException deleted) {
      return Optional.empty();
    }
  }
}

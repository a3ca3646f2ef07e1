package io.restante.protocol.resource;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.service.AccessControl;
import io.restante.defaults.JmsPolicies;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.platform.database.TransactionRetry;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueuePolicy;
import io.restante.queue.administration.QueueAdministration;
import io.restante.queue.service.QueueDirectory;
import io.restante.topic.TopicAddress;
import io.restante.topic.administration.TopicAdministration;
import io.restante.topic.store.TopicDirectory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Creates a queue or a topic at its first use, with the settings for JMS. */
@ApplicationScoped
public class ResourceAutoCreator {
  @Inject private AccessControl access;
  @Inject private QueueDirectory queues;
  @Inject private TopicDirectory topics;
  @Inject private QueueAdministration queueAdministration;
  @Inject private TopicAdministration topicAdministration;
  @Inject private TransactionRetry retry;
  @Inject private DeadLetterDefaults defaults;

  /** Returns the capability that creates a queue or a topic. */
  public static Capability manager(Address resource) {
    return resource instanceof QueueAddress ? Capability.QUEUE_MANAGE : Capability.TOPIC_MANAGE;
  }

  /** Returns true if a resource is a queue or a topic that does not exist. Usually reads no row. */
  public boolean isMissing(Address resource) {
    RequestDecision<?> found =
        RequestDecision.from(
            () ->
                resource instanceof QueueAddress queue
                    ? queues.require(queue)
                    : resource instanceof TopicAddress topic ? topics.require(topic) : resource);
    return found.refusal() instanceof NotFoundException;
  }

  /**
   * Returns true if a resource is missing, and the caller may create and use it. A temporary one
   * must stay deleted.
   */
  public boolean mayCreate(Caller caller, Address resource, Capability use) {
    return !TemporaryResources.hasTemporaryName(resource)
        && access.allows(caller, manager(resource), resource)
        && access.allows(caller, use, resource)
        && isMissing(resource);
  }

  /**
   * Creates a queue or a topic, unless it exists.
   *
   * @throws RestanteException NOT_FOUND for a name such as {@code prices::billing}. Artemis reads
   *     it as a queue of an address, so a new resource would get none of the messages that are
   *     meant
   */
  public void create(Caller caller, Address resource) {
    if (resource.resource().contains("::")) {
      throw new RestanteException(
          ErrorCode.NOT_FOUND,
          "%s does not exist, and Restante has no names of the form address::queue. Name only the queue, or a subscription as /topics/TOPIC/groups/GROUP."
              .formatted(AmqpAddresses.of(resource)));
    }
    if (resource instanceof QueueAddress queue) {
      QueuePolicy policy = defaults.ofQueue(caller, queue);
      retry.run(() -> queueAdministration.ensure(caller, queue, policy));
    } else {
      retry.run(
          () -> topicAdministration.ensure(caller, (TopicAddress) resource, JmsPolicies.TOPIC));
    }
  }
}

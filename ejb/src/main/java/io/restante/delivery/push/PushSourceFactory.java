package io.restante.delivery.push;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.Protection;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.command.ConsumerIdleState;
import io.restante.engine.notification.WaitingClient;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.ResourceId;
import io.restante.error.NotFoundException;
import io.restante.identifier.Address;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.queue.service.QueueDirectory;
import io.restante.queue.service.QueueReader;
import io.restante.queue.service.QueueService;
import io.restante.queue.store.QueueStore;
import io.restante.topic.GroupAddress;
import io.restante.topic.group.GroupReader;
import io.restante.topic.group.GroupService;
import io.restante.topic.group.store.GroupStore;
import io.restante.topic.store.TopicDirectory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Adapts a queue or a consumer group to a {@link PushSource}. */
@ApplicationScoped
class PushSourceFactory {
  @Inject private AccessControl access;
  @Inject private ProtectedContent protectedContent;
  @Inject private QueueStore queueStore;
  @Inject private QueueReader queueReader;
  @Inject private QueueDirectory queueDirectory;
  @Inject private QueueService queues;
  @Inject private GroupStore groupStore;
  @Inject private GroupReader groupReader;
  @Inject private TopicDirectory topicDirectory;
  @Inject private GroupService groups;

  /**
   * @param address the address of a queue or of a group
   */
  PushSource of(Address address) {
    return address instanceof QueueAddress queue
        ? new OfQueue(queue)
        : new OfGroup((GroupAddress) address);
  }

  private final class OfQueue implements PushSource {
    private final QueueAddress queue;

    OfQueue(QueueAddress queue) {
      this.queue = queue;
    }

    @Override
    public void requireManager(Caller caller) {
      access.require(caller, Capability.QUEUE_MANAGE, queue);
    }

    @Override
    public boolean mayManage(Caller caller) {
      return access.allows(caller, Capability.QUEUE_MANAGE, queue);
    }

    @Override
    public void requireConsumer(Caller caller) {
      access.require(caller, Capability.QUEUE_CONSUME, queue);
      protectedContent.requireReader(caller, queue, queueDirectory.require(queue).protection());
    }

    @Override
    public boolean mayConsume(Caller caller) {
      return access.allows(caller, Capability.QUEUE_CONSUME, queue)
          && protectedContent.mayRead(caller, queue, queueDirectory.require(queue).protection());
    }

    @Override
    public ResourceId find() {
      return queueReader.find(queue).orElseThrow(NotFoundException::new).resource();
    }

    @Override
    public ResourceId lock() {
      return queueStore
          .find(queue)
          .filter(found -> queueStore.lockNextFence(found.id()).isPresent())
          .orElseThrow(NotFoundException::new)
          .resource();
    }

    @Override
    public CompletionStage<List<PushedMessage>> receive(
        Caller caller, ReceiveRequest request, Duration wait, WaitingClient client) {
      return queues
          .receive(caller, queue, request, wait, client, ConsumerIdleState.NONE)
          .thenApply(page -> page.timed().stream().map(PushedMessage::of).toList());
    }

    @Override
    public CompletionStage<?> postpone(Caller caller, DeliverySettlement delivery) {
      return queues.postpone(caller, queue, delivery);
    }

    @Override
    public CompletionStage<?> settle(Caller caller, Settlement how, DeliverySettlement delivery) {
      return queues.settle(
          caller,
          queue,
          how,
          List.of(RequestDecision.of(delivery)),
          Optional.empty(),
          ConsumerIdleState.NONE);
    }
  }

  private final class OfGroup implements PushSource {
    private final GroupAddress group;

    OfGroup(GroupAddress group) {
      this.group = group;
    }

    @Override
    public void requireManager(Caller caller) {
      access.require(caller, Capability.GROUP_MANAGE, group);
      access.require(caller, Capability.TOPIC_READ, group.topic());
    }

    @Override
    public boolean mayManage(Caller caller) {
      return access.allows(caller, Capability.GROUP_MANAGE, group)
          && access.allows(caller, Capability.TOPIC_READ, group.topic());
    }

    @Override
    public void requireConsumer(Caller caller) {
      access.require(caller, Capability.GROUP_CONSUME, group);
      protectedContent.requireReader(caller, group.topic(), protection());
    }

    @Override
    public boolean mayConsume(Caller caller) {
      return access.allows(caller, Capability.GROUP_CONSUME, group)
          && protectedContent.mayRead(caller, group.topic(), protection());
    }

    @Override
    public ResourceId find() {
      return groupReader.find(group).orElseThrow(NotFoundException::new).resource();
    }

    @Override
    public ResourceId lock() {
      return groupStore
          .find(group)
          .filter(found -> groupStore.lock(found.id()).isPresent())
          .orElseThrow(NotFoundException::new)
          .resource();
    }

    @Override
    public CompletionStage<List<PushedMessage>> receive(
        Caller caller, ReceiveRequest request, Duration wait, WaitingClient client) {
      return groups
          .receive(caller, group, request, wait, client)
          .thenApply(
              received -> received.page().deliveries().stream().map(PushedMessage::of).toList());
    }

    @Override
    public CompletionStage<?> settle(Caller caller, Settlement how, DeliverySettlement delivery) {
      return groups.settle(
          caller, group, how, List.of(RequestDecision.of(delivery)), Optional.empty());
    }

    @Override
    public CompletionStage<?> postpone(Caller caller, DeliverySettlement delivery) {
      return groups.postpone(caller, group, delivery);
    }

    private Protection protection() {
      return topicDirectory.require(group.topic()).protection();
    }
  }
}

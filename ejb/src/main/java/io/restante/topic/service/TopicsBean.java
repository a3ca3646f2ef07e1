package io.restante.topic.service;

import io.restante.access.Caller;
import io.restante.access.service.CallerInterceptor;
import io.restante.engine.body.JsonText;
import io.restante.engine.command.AllOrNothingCommand;
import io.restante.engine.command.Command;
import io.restante.engine.command.CommandTransaction;
import io.restante.engine.command.DeferredCommands;
import io.restante.engine.command.RebuildableCommand;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.installation.RefusedWhileRestored;
import io.restante.platform.database.StartupGateInterceptor;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.database.pool.CallersConnectionInterceptor;
import io.restante.platform.flush.FlushInterceptor;
import io.restante.queue.DeliveryPage;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.MessageState;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.topic.EventDelivery;
import io.restante.topic.EventPage;
import io.restante.topic.EventQuery;
import io.restante.topic.GroupAddress;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.PublishReceipt;
import io.restante.topic.TopicAddress;
import io.restante.topic.Topics;
import io.restante.topic.group.GroupService;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptors;
import java.util.List;
import java.util.Optional;

/**
 * The session bean for applications on the server. Its commands run in the caller's transaction,
 * not in shared batches.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
@Interceptors({
  StartupGateInterceptor.class,
  CallerInterceptor.class,
  RefusedWhileRestored.class,
  FlushInterceptor.class,
  CallersConnectionInterceptor.class
})
public class TopicsBean implements Topics {
  @Inject private TopicCommands commands;
  @Inject private TopicReader reader;
  @Inject private GroupService groups;
  @Inject private CommandTransaction transaction;
  @Inject private TransactionRetry retry;
  @Inject private DeferredCommands deferred;

  @Override
  public List<PublishReceipt> publish(Caller caller, List<OutgoingEvent> events) {
    Command<List<PublishReceipt>> command = RebuildableCommand.of(() -> command(caller, events));
    return events.isEmpty() ? List.of() : retry.call(() -> transaction.runWithCaller(command));
  }

  @Override
  @TransactionAttribute(TransactionAttributeType.MANDATORY)
  public void publishAtCommit(Caller caller, List<OutgoingEvent> events) {
    if (!events.isEmpty()) {
      // The caller may change its list before the commit.
      List<OutgoingEvent> copy = List.copyOf(events);
      deferred.add(RebuildableCommand.of(() -> command(caller, copy)));
    }
  }

  @Override
  public EventPage read(Caller caller, TopicAddress topic, EventQuery query) {
    return retry.call(() -> reader.page(caller, topic, query));
  }

  @Override
  public List<EventDelivery> receive(Caller caller, GroupAddress group, ReceiveRequest request) {
    return receivePage(caller, group, request).deliveries();
  }

  @Override
  public DeliveryPage<EventDelivery> receivePage(
      Caller caller, GroupAddress group, ReceiveRequest request) {
    return retry.call(() -> groups.receiveWithCaller(caller, group, request));
  }

  @Override
  public MessageState settle(
      Caller caller, GroupAddress group, Settlement settlement, DeliverySettlement delivery) {
    return retry.call(() -> groups.settleWithCaller(caller, group, settlement, delivery));
  }

  private AllOrNothingCommand<PublishReceipt> command(Caller caller, List<OutgoingEvent> events) {
    events.forEach(event -> JsonText.requirePayload(event.payload(), event.amqp()));
    AllOrNothingCommand<PublishReceipt> command =
        new AllOrNothingCommand<>(
            commands.publish(
                caller, events.stream().map(RequestDecision::of).toList(), Optional.empty()));
    command.requireNotRefused();
    return command;
  }
}

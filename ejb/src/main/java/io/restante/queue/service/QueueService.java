package io.restante.queue.service;

import io.restante.access.Caller;
import io.restante.command.CommandBus;
import io.restante.command.ItemOrder;
import io.restante.idempotency.Answer;
import io.restante.idempotency.Replay;
import io.restante.notification.Arrivals;
import io.restante.notification.LongPolls;
import io.restante.notification.WaitingClient;
import io.restante.pipeline.Decision;
import io.restante.queue.Delivery;
import io.restante.queue.DeliveryPage;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.EnqueueReceipt;
import io.restante.queue.MessageState;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The operations on messages for remote callers. Each write is a command of the {@link CommandBus},
 * and is answered after its commit. Checks that need no lock run on the caller's thread.
 */
@ApplicationScoped
public class QueueService {
  @Inject private QueueCommands commands;
  @Inject private CommandBus bus;
  @Inject private Arrivals arrivals;
  @Inject private Clock clock;

  @Resource private ManagedExecutorService executor;

  /**
   * Sends messages. Each has its own result.
   *
   * @param messages the valid messages, and the refusals of the others
   * @param replay how the answer is stored for retries
   */
  public CompletionStage<Answer<List<Decision<EnqueueReceipt>>>> enqueue(
      Caller caller,
      List<Decision<OutgoingMessage>> messages,
      ItemOrder order,
      Optional<Replay<List<Decision<EnqueueReceipt>>>> replay) {
    EnqueueCommand command =
        commands
            .enqueue(caller, messages, replay.map(r -> r.on(resource(messages), false)))
            .inOrder(order);
    return command.resources().isEmpty()
        ? CompletableFuture.completedStage(Answer.fresh(command.refusals(), null))
        : bus.run(command);
  }

  /**
   * Leases messages. If there are none, the request waits up to {@code wait}, without a thread or a
   * connection.
   *
   * @param client must be connected and have a valid token before each lease
   */
  public CompletionStage<DeliveryPage<Delivery>> receive(
      Caller caller,
      QueueAddress queue,
      ReceiveRequest request,
      Duration wait,
      WaitingClient client) {
    return poll(new Poll(caller, queue, request, System.nanoTime() + wait.toNanos(), client));
  }

  /** Settles deliveries. Each has its own result. */
  public CompletionStage<Answer<List<Decision<MessageState>>>> settle(
      Caller caller,
      QueueAddress queue,
      Settlement settlement,
      List<Decision<DeliverySettlement>> deliveries,
      Optional<Replay<List<Decision<MessageState>>>> replay) {
    return bus.run(
        commands.settle(
            caller, queue, settlement, deliveries, replay.map(r -> r.on(queue.resource(), false))));
  }

  /** A receive, which is repeated until it gets messages or its time is over. */
  private record Poll(
      Caller caller,
      QueueAddress queue,
      ReceiveRequest request,
      long deadline,
      WaitingClient client) {
    Duration left() {
      return Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
    }
  }

  private CompletionStage<DeliveryPage<Delivery>> poll(Poll poll) {
    Duration left = poll.left();
    poll.client().authenticate();
    if (!poll.client().isThere()) {
      return CompletableFuture.completedStage(DeliveryPage.of(List.of()));
    }
    ReceiveCommand command =
        commands
            .receive(poll.caller(), poll.queue(), poll.request(), !left.isZero())
            .forClient(poll.client()::isThere);
    if (left.isZero()) {
      return bus.run(command)
          .thenCompose(
              answer ->
                  answer.outcome().postponed()
                      ? repeatNow(poll)
                      : CompletableFuture.completedStage(
                          commands.deliveries(command, answer.outcome())));
    }
    Arrivals.Waiter waiter = arrivals.listen(command.queue().resource());
    return bus.run(command)
        .whenComplete((answer, failure) -> leaveUnlessEmpty(waiter, answer))
        .thenCompose(
            answer -> {
              if (answer.outcome().postponed()) {
                waiter.leave();
                return repeatNow(poll);
              }
              return answer.outcome().leased().isEmpty()
                  ? repeatAfterArrival(poll, waiter, answer.outcome())
                  : CompletableFuture.completedStage(
                      commands.deliveries(command, answer.outcome()));
            });
  }

  /**
   * Repeats the receive behind the requests that wait now. The last transaction had no more memory
   * for bodies.
   */
  private CompletionStage<DeliveryPage<Delivery>> repeatNow(Poll poll) {
    return CompletableFuture.completedStage(poll)
        .thenComposeAsync(this::poll, executor)
        .exceptionallyCompose(LongPolls::unavailableIfStopping);
  }

  private CompletionStage<DeliveryPage<Delivery>> repeatAfterArrival(
      Poll poll, Arrivals.Waiter waiter, ReceiveCommand.Received received) {
    return waiter
        .await(received.arrivals(), received.pause(clock.instant(), poll.left()))
        .thenComposeAsync(nothing -> poll(poll), executor)
        .exceptionallyCompose(LongPolls::unavailableIfStopping);
  }

  private static void leaveUnlessEmpty(
      Arrivals.Waiter waiter, Answer<ReceiveCommand.Received> answer) {
    if (answer == null || !answer.outcome().leased().isEmpty()) {
      waiter.leave();
    }
  }

  private static String resource(List<Decision<OutgoingMessage>> messages) {
    OutgoingMessage single = messages.size() == 1 ? messages.get(0).result() : null;
    return single == null ? "queues" : single.queue().resource();
  }
}

package io.restante.protocol.resource;

import io.restante.access.Caller;
import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.notification.LargeReceiveRetry;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.ResourceId;
import io.restante.error.NotFoundException;
import io.restante.queue.DeliverySettlement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A source that is read from a position on, without leases: a topic or a mailbox. */
abstract class CursorFeed implements MessageFeed {
  final FeedFactory.Services services;
  private final ResourceId resource;
  private long position;
  private Runnable endOfWait = () -> {};

  /**
   * The result of a read.
   *
   * @param position the next read continues after it
   * @param sequence the sequence of the resource before the read: see {@link
   *     ArrivalNotifier.Waiter#await}
   */
  record Page(
      List<OutboundDelivery> messages,
      long position,
      boolean hasMore,
      long sequence,
      int neededMemory)
      implements LargeReceiveRetry.Result {
    @Override
    public boolean hasMessages() {
      return !messages.isEmpty();
    }
  }

  CursorFeed(FeedFactory.Services services, ResourceId resource, long position) {
    this.services = services;
    this.resource = resource;
    this.position = position;
  }

  /**
   * Reads the next messages. The page may be empty although it has more.
   *
   * @param memory the size of the large message for which the caller has memory, or 0
   */
  abstract Page read(Caller caller, long after, int limit, int memory);

  /** Reads the next messages, and waits for memory if the first one is large. */
  final CompletionStage<Page> read(Caller caller, long after, Demand demand) {
    return services
        .large()
        .orAgain(
            read(caller, after, demand.messages(), 0),
            demand.client(),
            memory ->
                CompletableFuture.completedStage(read(caller, after, demand.messages(), memory)));
  }

  /** Fails if the resource was deleted, and another one has its name. */
  final void requireSame(long id) {
    if (id != resource.id()) {
      throw new NotFoundException();
    }
  }

  /** After a wait, this returns nothing, and the link asks again. */
  @Override
  public CompletionStage<List<OutboundDelivery>> next(Caller caller, Demand demand) {
    Runnable check =
        () -> {
          demand.client().authenticate();
          services.feeds().checkWaiting(caller, this);
        };
    ArrivalNotifier.Waiter waiter = services.arrivals().listen(resource, caller, check);
    return CompletableFuture.completedStage(position)
        .thenCompose(after -> read(caller, after, demand))
        .thenCompose(page -> continueAfter(caller, demand, page, waiter))
        .whenComplete((messages, failure) -> waiter.leave());
  }

  /** Continues after an empty page that has more, because an empty result would end a drain. */
  private CompletionStage<List<OutboundDelivery>> continueAfter(
      Caller caller, Demand demand, Page page, ArrivalNotifier.Waiter waiter) {
    position = Math.max(position, page.position());
    if (!page.hasMessages() && page.hasMore() && demand.client().isThere()) {
      waiter.leave();
      return CompletableFuture.completedStage(page)
          .thenComposeAsync(same -> next(caller, demand), demand.client().executor(Runnable::run));
    }
    if (page.hasMessages() || page.hasMore() || demand.timeout().isZero()) {
      return CompletableFuture.completedStage(page.messages());
    }
    endOfWait = waiter::complete;
    demand.client().waits(endOfWait);
    return waiter.await(page.sequence(), demand.timeout()).thenApply(nothing -> List.of());
  }

  @Override
  public void rewind(OutboundDelivery message) {
    position = Math.min(position, message.position() - 1);
  }

  /** Forgets the position. A read that calls this must begin at the start itself. */
  final void restart() {
    position = 0;
  }

  /** Ends the wait of the last receive. */
  final void wake() {
    endOfWait.run();
  }

  static CompletionStage<List<? extends RequestDecision<?>>> withoutEffect(
      List<DeliverySettlement> deliveries) {
    return CompletableFuture.completedStage(deliveries.stream().map(RequestDecision::of).toList());
  }
}

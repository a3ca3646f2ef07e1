package io.restante.protocol.resource;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.engine.body.PageLimit;
import io.restante.engine.notification.LargeReceiveRetry;
import io.restante.engine.notification.WaitingClient;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.identifier.Address;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.Settlement;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.selection.QueueBrowsers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The ready messages of a queue, without leases. It ends at the last message that the queue had at
 * its start.
 */
final class BrowserFeed implements MessageFeed {
  private final FeedFactory.Services services;
  private final QueueBrowsers.Browser browser;
  private long position;

  /** One read. */
  private record Read(QueueBrowsers.Page page) implements LargeReceiveRetry.Result {
    @Override
    public int neededMemory() {
      return page.neededMemory();
    }

    @Override
    public boolean hasMessages() {
      return !page.messages().isEmpty();
    }
  }

  BrowserFeed(FeedFactory.Services services, QueueBrowsers.Browser browser) {
    this.services = services;
    this.browser = browser;
  }

  @Override
  public Address address() {
    return browser.queue().address();
  }

  @Override
  public Capability capability() {
    return Capability.QUEUE_READ;
  }

  /** Continues after pages without a match, because an empty one would end a drain. */
  @Override
  public CompletionStage<List<OutboundDelivery>> next(Caller caller, Demand demand) {
    WaitingClient client = demand.client();
    if (!client.isThere()) {
      return CompletableFuture.completedStage(List.of());
    }
    if (position >= browser.last()) {
      CompletableFuture<List<OutboundDelivery>> nothing = new CompletableFuture<>();
      client.waits(() -> nothing.complete(List.of()));
      return nothing.completeOnTimeout(
          List.of(), demand.timeout().toMillis(), TimeUnit.MILLISECONDS);
    }
    return services
        .large()
        .orAgain(
            read(caller, demand, 0),
            client,
            memory -> CompletableFuture.completedStage(read(caller, demand, memory)))
        .thenComposeAsync(
            read ->
                read.hasMessages()
                    ? CompletableFuture.completedStage(
                        read.page().messages().stream().map(this::outgoing).toList())
                    : next(caller, demand),
            client.executor(Runnable::run));
  }

  @Override
  public void rewind(OutboundDelivery message) {
    position = Math.min(position, message.position() - 1);
  }

  @Override
  public CompletionStage<List<? extends RequestDecision<?>>> settle(
      Caller caller, Settlement how, List<DeliverySettlement> deliveries) {
    return CursorFeed.withoutEffect(deliveries);
  }

  private Read read(Caller caller, Demand demand, int memory) {
    PageLimit limit = new PageLimit(ReceiveRequest.of(demand.messages()), memory);
    Runnable flush = services.barrier().begin();
    QueueBrowsers.Page page =
        services.retry().call(() -> services.browsers().page(caller, browser, position, limit));
    flush.run();
    position = page.position();
    return new Read(page);
  }

  private OutboundDelivery outgoing(QueueBrowsers.BrowsedMessage shown) {
    QueueMessage message = shown.message();
    OutboundDelivery.Builder copy =
        new OutboundDelivery.Builder(message.messageId(), message.enqueuedAt());
    copy.properties().setGroupId(message.orderingKey());
    return copy.attempt(message.attempts() + 1)
        .priority(message.subqueue().priority())
        .expires(message.expiresAt(), services.clock().instant())
        .annotate("generation", message.generation())
        .annotate("redacted", shown.isRedacted() ? true : null)
        .build(
            QueueFeed.withFairnessKey(message.delivered(shown.body()), message.subqueue()),
            message.messageId(),
            message.sequence());
  }
}

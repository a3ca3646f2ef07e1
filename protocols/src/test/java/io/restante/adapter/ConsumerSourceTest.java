package io.restante.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.identifier.Address;
import io.restante.platform.time.Ticker;
import io.restante.protocol.lease.ConsumerLeases;
import io.restante.protocol.resource.MessageFeed;
import io.restante.protocol.resource.OutboundDelivery;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.QueueAddress;
import io.restante.queue.Settlement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class ConsumerSourceTest {
  private final CompletableFuture<Settlement> settled = new CompletableFuture<>();
  private volatile long now;

  @Test
  void deliveryOfMoreThanHalfAnHourKeepsItsLease() {
    Ticker ticker =
        new Ticker() {
          @Override
          public long nanos() {
            return now;
          }
        };
    MessageFeed feed = new LongLeases();
    EngineThreads threads = new EngineThreads(Executors.defaultThreadFactory());
    try {
      ConsumerSource source =
          new ConsumerSource(
              new EngineServices(
                  null, null, null, null, null, null, null, null, ticker, DeliveryTraces.NONE),
              threads,
              new ConsumerSource.OpenedFeed(null, new Caller("principal"), feed, false, () -> {}),
              null);

      CompletableFuture.runAsync(
              () -> new ConsumerLeases(source, feed).add("token"), source.executor())
          .join();
      now = Duration.ofMinutes(31).toNanos();

      assertThat(settled).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(Settlement.RENEW);
    } finally {
      threads.stop();
    }
  }

  private final class LongLeases implements MessageFeed {
    @Override
    public Address address() {
      return new QueueAddress("main", "orders");
    }

    @Override
    public Capability capability() {
      return Capability.QUEUE_CONSUME;
    }

    @Override
    public CompletionStage<List<OutboundDelivery>> next(Caller caller, Demand demand) {
      return new CompletableFuture<>();
    }

    @Override
    public CompletionStage<List<? extends RequestDecision<?>>> settle(
        Caller caller, Settlement how, List<DeliverySettlement> deliveries) {
      settled.complete(how);
      return new CompletableFuture<>();
    }

    @Override
    public Optional<Duration> lease() {
      return Optional.of(Duration.ofHours(1));
    }
  }
}

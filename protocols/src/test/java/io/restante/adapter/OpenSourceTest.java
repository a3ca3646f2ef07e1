package io.restante.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.identifier.Address;
import io.restante.pipeline.Decision;
import io.restante.protocol.lease.Leases;
import io.restante.protocol.resource.Feed;
import io.restante.protocol.resource.Outgoing;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.QueueAddress;
import io.restante.queue.Settlement;
import io.restante.time.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class OpenSourceTest {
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
    Feed feed = new LongLeases();
    EngineThreads threads = new EngineThreads(Executors.defaultThreadFactory());
    try {
      OpenSource source =
          new OpenSource(
              new Services(null, null, null, null, null, null, null, ticker, Traces.NONE),
              threads,
              new OpenSource.Opening(null, new Caller("principal"), feed, false, () -> {}),
              null);

      CompletableFuture.runAsync(() -> new Leases(source, feed).add("token"), source.strand())
          .join();
      now = Duration.ofMinutes(31).toNanos();

      assertThat(settled).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(Settlement.RENEW);
    } finally {
      threads.stop();
    }
  }

  private final class LongLeases implements Feed {
    @Override
    public Address address() {
      return new QueueAddress("main", "orders");
    }

    @Override
    public Capability capability() {
      return Capability.QUEUE_CONSUME;
    }

    @Override
    public CompletionStage<List<Outgoing>> next(Caller caller, Demand demand) {
      return new CompletableFuture<>();
    }

    @Override
    public CompletionStage<List<? extends Decision<?>>> settle(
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

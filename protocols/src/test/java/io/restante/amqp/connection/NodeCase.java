package io.restante.amqp.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.restante.access.Caller;
import io.restante.access.ratelimit.RequestRateLimiter;
import io.restante.access.service.TokenAuthenticator;
import io.restante.amqp.AmqpConfig;
import io.restante.amqp.AmqpMetrics;
import io.restante.amqp.ConnectionMemory;
import io.restante.amqp.ManualThreads;
import io.restante.amqp.Warnings;
import io.restante.amqp.link.LinkServices;
import io.restante.amqp.peer.Frames;
import io.restante.engine.body.ByteSemaphore;
import io.restante.engine.body.LargeMessageMemory;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.config.MemoryBudget;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.time.ClockReading;
import io.restante.protocol.resource.Commands;
import io.restante.protocol.resource.FakeQueue;
import io.restante.protocol.resource.FakeServices;
import io.restante.protocol.resource.ResourceAutoCreator;
import io.restante.protocol.resource.SubscriberRegistry;
import io.restante.protocol.resource.SubscriptionRemover;
import io.restante.protocol.resource.TemporaryResources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * A test of real connections on a node without sockets, threads and database. Each test ends with
 * {@link #everythingIsGivenBack}.
 */
@ExtendWith(Warnings.class)
public abstract class NodeCase {
  protected static final String TOKEN = "user";
  protected static final AmqpValue TEXT = new AmqpValue("text");
  protected static final int MIB = 1 << 20;

  private static final String ADDRESS = "127.0.0.1";

  protected final ManualThreads threads = new ManualThreads();
  protected final Commands commands = new Commands(threads);
  protected final FakeServices services = new FakeServices(threads, commands);
  protected final FakeQueue queue = services.queue("orders");

  /** The valid tokens. Each is also the id of its principal. */
  protected final Set<String> tokens = new HashSet<>(Set.of(TOKEN, "other"));

  /** The settings. Those of AMQP count if they are set before the first connection. */
  protected final Map<String, String> settings = new HashMap<>();

  /** Whether the check of a token fails, as it does without a database. */
  protected boolean loginsFail;

  /** The memory for large messages of senders: two of the largest. */
  protected final ByteSemaphore largeInput =
      new ByteSemaphore(32 * MIB, 100, Duration.ofMinutes(5));

  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final Set<AmqpConnection> connections = new HashSet<>();
  private final List<MemoryPeer> peers = new ArrayList<>();
  private ConnectionServices nodeServices;

  /** Returns a peer that has sent nothing yet. */
  protected final MemoryPeer connect() {
    return connect(Optional.empty());
  }

  protected final MemoryPeer connect(Optional<String> tokenOfHeader) {
    nodeServices = nodeServices == null ? createHost() : nodeServices;
    assertThat(nodeServices.admission().enter(ADDRESS)).as("room for a connection").isTrue();
    MemoryPeer peer =
        new MemoryPeer(threads, transport -> new AmqpConnection(nodeServices, transport, ADDRESS));
    peers.add(peer);
    connections.add(peer.connection());
    peer.connection().start(tokenOfHeader);
    threads.run();
    return peer;
  }

  /** Returns a peer with an open connection, and a session on channel 0. */
  protected final MemoryPeer open() {
    return open(TOKEN);
  }

  protected final MemoryPeer open(String token) {
    MemoryPeer peer = connect();
    peer.start(token);
    return peer;
  }

  /** Returns the value of the meter {@code restante_amqp_<name>}. */
  protected final long meter(String name, String... labels) {
    Meter meter = registry.get("restante_amqp_" + name).tags(labels).meter();
    return (long) meter.measure().iterator().next().getValue();
  }

  /** Requires that another principal can send and receive. */
  protected final void othersGoOn() {
    String path = services.queue("other-" + peers.size()).path();
    MemoryPeer honest = open("other");
    honest.sendTo(0, path);
    assertThat(honest.transferAndWait(0, Frames.id("honest"), TEXT)).isInstanceOf(Accepted.class);
    honest.receiveFrom(1, path, 1);
    assertThat(honest.messageIds()).containsExactly("honest");
    honest.close();
  }

  /** Drops all connections. Then no lease and no memory is left. */
  @AfterEach
  protected final void everythingIsGivenBack() {
    int expired = services.count("LEASE_EXPIRED");
    commands.resume();
    peers.forEach(MemoryPeer::close);
    peers.clear();
    // A socket that the node does not read shows its end only by the idle time.
    for (int second = 0; second < 70 && !connections.isEmpty(); second++) {
      threads.pass(Duration.ofSeconds(1));
    }
    threads.pass(Duration.ofSeconds(1));

    assertThat(Stream.of("connections", "memory_bytes", "links", "unsettled").map(this::meter))
        .as("connections, bytes, links and unsettled messages")
        .containsOnly(0L);
    ByteSemaphore.Share all = largeInput.ask(32 * MIB);
    assertThat(all.granted().toCompletableFuture())
        .as("all memory for large messages")
        .isCompleted();
    all.release();
    assertThat(services.count("LEASED") + services.count("LEASE_EXPIRED"))
        .as("leases that were not settled")
        .isEqualTo(expired);
  }

  private ConnectionServices createHost() {
    SettingsReader ofTest =
        new SettingsReader() {
          @Override
          public Optional<String> text(String key) {
            return Optional.ofNullable(settings.get(key));
          }
        };
    AmqpConfig config = AmqpConfig.read(ofTest);
    MeterFactory meters = new MeterFactory(registry);
    ConnectionMemory.NodeMemory memory = new ConnectionMemory.NodeMemory(config.memory());
    MemoryBudget transactions = new MemoryBudget(config.transactionMemory());
    Supplier<Number> bytes = () -> memory.used() + transactions.used();
    return new ConnectionServices(
        new LinkServices(
            config,
            services.targets(),
            services.feeds(),
            new SubscriberRegistry(),
            new SubscriptionRemover(),
            new TemporaryResources(),
            new ResourceAutoCreator(),
            large(),
            new RequestRateLimiter(ofTest, threads.ticker(), meters),
            new AmqpMetrics(meters, connections::size, bytes),
            transactions,
            () -> ClockReading.agreed(threads.clock().instant()),
            threads.ticker()),
        new FakeLogins(),
        new ConnectionLimits(config),
        new ClientIds(),
        memory,
        threads,
        threads.timers(),
        "node",
        "test",
        connections::remove);
  }

  private LargeMessageMemory large() {
    return new LargeMessageMemory() {
      @Override
      public ByteSemaphore incoming() {
        return largeInput;
      }
    };
  }

  private final class FakeLogins extends TokenAuthenticator {
    @Override
    public Optional<Caller> authenticate(String address, Optional<String> token) {
      return token.flatMap(this::owner);
    }

    @Override
    public boolean isStillValid(String token, Caller caller) {
      return owner(token).filter(caller::equals).isPresent();
    }

    private Optional<Caller> owner(String token) {
      if (loginsFail) {
        throw new RestanteException(ErrorCode.UNAVAILABLE, "The database is unavailable.");
      }
      return Optional.of(token).filter(tokens::contains).map(Caller::new);
    }
  }
}

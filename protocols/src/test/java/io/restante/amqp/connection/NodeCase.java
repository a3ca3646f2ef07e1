package io.restante.amqp.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.restante.access.Caller;
import io.restante.access.service.Logins;
import io.restante.amqp.AmqpConfig;
import io.restante.amqp.AmqpMetrics;
import io.restante.amqp.ManualThreads;
import io.restante.amqp.Memory;
import io.restante.amqp.Warnings;
import io.restante.amqp.link.Shared;
import io.restante.amqp.peer.Frames;
import io.restante.body.Allowance;
import io.restante.body.LargeMessages;
import io.restante.config.Budget;
import io.restante.config.Settings;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.metrics.Meters;
import io.restante.protocol.resource.Commands;
import io.restante.protocol.resource.FakeQueue;
import io.restante.protocol.resource.FakeServices;
import io.restante.protocol.resource.MissingResources;
import io.restante.protocol.resource.Subscribers;
import io.restante.protocol.resource.TemporaryResources;
import io.restante.protocol.resource.Unsubscribes;
import io.restante.ratelimit.RateLimits;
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
  protected final Allowance largeInput = new Allowance(32 * MIB, 100, Duration.ofMinutes(5));

  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final Set<AmqpConnection> connections = new HashSet<>();
  private final List<MemoryPeer> peers = new ArrayList<>();
  private Host host;

  /** Returns a peer that has sent nothing yet. */
  protected final MemoryPeer connect() {
    return connect(Optional.empty());
  }

  protected final MemoryPeer connect(Optional<String> tokenOfHeader) {
    host = host == null ? createHost() : host;
    assertThat(host.admission().enter(ADDRESS)).as("room for a connection").isTrue();
    MemoryPeer peer = new MemoryPeer(threads, wire -> new AmqpConnection(host, wire, ADDRESS));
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
    Allowance.Share all = largeInput.ask(32 * MIB);
    assertThat(all.granted().toCompletableFuture())
        .as("all memory for large messages")
        .isCompleted();
    all.release();
    assertThat(services.count("LEASED") + services.count("LEASE_EXPIRED"))
        .as("leases that were not settled")
        .isEqualTo(expired);
  }

  private Host createHost() {
    Settings ofTest =
        new Settings() {
          @Override
          public Optional<String> text(String key) {
            return Optional.ofNullable(settings.get(key));
          }
        };
    AmqpConfig config = AmqpConfig.read(ofTest);
    Meters meters = new Meters(registry);
    Memory.OfNode memory = new Memory.OfNode(config.memory());
    Budget transactions = new Budget(config.transactionMemory());
    Supplier<Number> bytes = () -> memory.used() + transactions.used();
    return new Host(
        new Shared(
            config,
            services.targets(),
            services.feeds(),
            new Subscribers(),
            new Unsubscribes(),
            new TemporaryResources(),
            new MissingResources(),
            large(),
            new RateLimits(ofTest, threads.ticker(), meters),
            new AmqpMetrics(meters, connections::size, bytes),
            transactions,
            threads.clock(),
            threads.ticker()),
        new FakeLogins(),
        new Admission(config),
        new ClientIds(),
        memory,
        threads,
        threads.timers(),
        "node",
        "test",
        connections::remove);
  }

  private LargeMessages large() {
    return new LargeMessages() {
      @Override
      public Allowance incoming() {
        return largeInput;
      }
    };
  }

  private final class FakeLogins extends Logins {
    @Override
    public Optional<Caller> first(String address, Optional<String> token) {
      return token.flatMap(this::again);
    }

    @Override
    public Optional<Caller> again(String token) {
      if (loginsFail) {
        throw new RestanteException(ErrorCode.UNAVAILABLE, "The database is unavailable.");
      }
      return Optional.of(token).filter(tokens::contains).map(Caller::new);
    }
  }
}

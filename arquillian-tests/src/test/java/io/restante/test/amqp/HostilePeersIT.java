package io.restante.test.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatObject;
import static org.awaitility.Awaitility.await;

import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.ApplicationProperties;
import org.apache.qpid.proton.amqp.messaging.Header;
import org.apache.qpid.proton.amqp.messaging.MessageAnnotations;
import org.apache.qpid.proton.amqp.messaging.Modified;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.apache.qpid.proton.amqp.transaction.Coordinator;
import org.apache.qpid.proton.amqp.transaction.Declare;
import org.apache.qpid.proton.amqp.transport.AmqpError;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Close;
import org.apache.qpid.proton.amqp.transport.Detach;
import org.apache.qpid.proton.amqp.transport.End;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Peers that waste what they can. REST and other AMQP clients go on, and all memory comes back. */
@Tag("slow")
class HostilePeersIT {
  private static final int PEERS = 100;
  private static final int MIB = 1 << 20;
  private static final long SEED = Long.getLong("restante.test.seed", 1);
  private static final int MUTANTS = 600;

  private final TestDomain domain = TestDomain.newDomain();
  private final RestQueue queue =
      RestQueue.in(domain, Map.of("payloadLimitBytes", MIB, "maxInFlightBytes", 1 << 30));
  private final TestPrincipal hostile = domain.principalWith("queue:enqueue", "queue:consume");
  private final List<RawPeer> peers = new ArrayList<>();

  @AfterEach
  void everythingIsGivenBack() throws IOException {
    for (RawPeer peer : peers) {
      peer.close();
    }
    // A socket that the node does not read shows its end only by the idle time.
    await()
        .until(
            () -> {
              TestServer.passTime(Duration.ofSeconds(61));
              return Metrics.of("restante_amqp_connections") == 0;
            });
    await()
        .untilAsserted(
            () ->
                assertThat(
                        Stream.of("memory_bytes", "links", "unsettled")
                            .map(name -> Metrics.of("restante_amqp_" + name)))
                    .containsOnly(0.0));
  }

  @Test
  void twentyPeersMayWaitTenSecondsWithoutALogin() throws IOException {
    for (int i = 0; i < PEERS; i++) {
      peers.add(new RawPeer());
    }
    peers.get(PEERS - 1).awaitEnd();
    assertThat(Metrics.of("restante_amqp_connections")).isEqualTo(20);
    queue.enqueue("rest").expect(201);

    TestServer.passTime(Duration.ofSeconds(10));

    for (RawPeer peer : peers) {
      peer.awaitEnd();
    }
  }

  @Test
  void principalHasAHundredConnectionsAndHalfAFrameEndsWithTheIdleTime() throws IOException {
    byte[] frame = RawPeer.frame(0, RawPeer.transfer(0, 0), new byte[60_000]);
    for (RawPeer peer : connect()) {
      peer.write(Arrays.copyOf(frame, 30_000));
    }
    try (RawPeer more = new RawPeer()) {
      more.write(RawPeer.opening(hostile.token()));
      assertThatObject(more.expect(Close.class).getError().getCondition())
          .isEqualTo(AmqpError.RESOURCE_LIMIT_EXCEEDED);
    }
    othersGoOn();
  }

  @Test
  void deepFramesCloseTheirConnections() throws IOException {
    byte[] lists = RawPeer.nested(5_000);
    byte[] frame =
        ByteBuffer.allocate(8 + lists.length)
            .putInt(8 + lists.length)
            .putInt(0x02000000)
            .put(lists)
            .array();
    for (RawPeer peer : connect()) {
      peer.write(frame);
      assertThatObject(peer.expect(Close.class).getError().getCondition())
          .isEqualTo(AmqpError.DECODE_ERROR);
    }
    othersGoOn();
  }

  @Test
  void receiversWithoutCreditHoldNoMessage() throws IOException {
    queue.enqueue("m1").expect(201);
    for (RawPeer peer : connect()) {
      peer.receiveFrom(0, queue.path(), 0);
      peer.expect(Attach.class);
    }
    othersGoOn();
    assertThat(queue.drain()).containsExactly("m1");
  }

  @Test
  void unfinishedMessagesGetHalfOfTheMemory() throws IOException {
    Transfer part = RawPeer.transfer(0, 0);
    part.setMore(true);
    byte[] frame = RawPeer.frame(0, part, new byte[60_000]);
    for (RawPeer peer : connect()) {
      peer.sendTo(0, queue.path());
    }
    ExecutorService writers = Executors.newCachedThreadPool();
    try {
      peers.forEach(
          peer -> writers.execute(() -> writeUntilRefused(peer, Collections.nCopies(16, frame))));

      await().until(() -> Metrics.of("restante_amqp_memory_bytes") >= 32 * MIB);
      othersGoOn();
      assertThat(Metrics.of("restante_amqp_memory_bytes")).isLessThan(40 * MIB);
    } finally {
      writers.shutdown();
    }
  }

  /** Each peer could lease 4 MiB. The kernel takes a part of it. */
  @Test
  void peersThatDoNotReadGetTheShareOfTheirPrincipalAndAreDisconnected() throws IOException {
    String payload = "x".repeat(MIB - 100);
    IntStream.range(0, 45)
        .forEach(i -> queue.enqueue("m" + i, Map.of("payload", payload)).expect(201));
    Flow closedWindow = RawPeer.flow(0, 100);
    closedWindow.setIncomingWindow(UnsignedInteger.ZERO);
    for (RawPeer peer : connect()) {
      peer.send(RawPeer.attach(0, Role.RECEIVER, queue.path()));
      peer.send(closedWindow);
    }

    await().until(() -> Metrics.of("restante_amqp_memory_bytes") >= 16 * MIB);
    othersGoOn();
    assertThat(Metrics.of("restante_amqp_memory_bytes")).isLessThan(32 * MIB);
    TestServer.passTime(Duration.ofSeconds(5));

    await().until(() -> Metrics.of("restante_amqp_connections") < PEERS);
    othersGoOn();
  }

  @Test
  void mutatedFramesBeforeAndAfterTheLoginEndTheirConnection() throws IOException {
    Random random = new Random(SEED);
    byte[] opening = RawPeer.opening(hostile.token());
    List<byte[]> frames = conversation();
    ServerLog log = ServerLog.fromNow();
    for (int i = 0; i < MUTANTS; i++) {
      List<byte[]> parts = new ArrayList<>(frames);
      if (i % 3 == 1) {
        Collections.swap(parts, random.nextInt(parts.size()), random.nextInt(parts.size()));
        parts.add(random.nextInt(parts.size()), parts.get(random.nextInt(parts.size())));
      }
      if (i % 3 != 0) {
        int index = random.nextInt(parts.size());
        parts.set(index, mutate(parts.get(index), random));
      }
      parts.add(0, i % 3 == 0 ? mutate(opening, random) : opening);
      try (RawPeer peer = new RawPeer()) {
        writeUntilRefused(peer, parts);
        assertThatCode(
                () -> {
                  peer.endOutput();
                  peer.awaitEnd();
                })
            .as("mutant %d of the seed %d", i, SEED)
            .doesNotThrowAnyException();
      }
    }
    assertThat(queue.counter("storedMessages") + queue.counter("deadLetterMessages"))
        .as("messages of the mutants")
        .isPositive();
    assertThat(queue.receive(Map.of("maxMessages", 100)).expect(200).json().has("deliveries"))
        .isTrue();
    assertThat(log.lines().stream().filter(line -> line.contains("io.restante.amqp"))).isEmpty();
    othersGoOn();
  }

  @Test
  void conversationWithoutMutationStoresItsMessage() throws IOException {
    try (RawPeer peer = RawPeer.open(hostile.token())) {
      peer.write(conversation().toArray(byte[][]::new));

      assertThat(peer.expect(Close.class).getError()).isNull();
    }
    assertThat(queue.counter("storedMessages")).isOne();
  }

  /** Returns frames of all kinds, which are valid in this order. */
  private List<byte[]> conversation() {
    Attach coordinator = RawPeer.attach(2, Role.SENDER, null);
    coordinator.setTarget(new Coordinator());
    Properties properties = new Properties();
    properties.setTo(queue.path());
    properties.setSubject("subject");
    properties.setContentType(Symbol.valueOf("text/plain"));
    Detach detach = new Detach();
    detach.setHandle(UnsignedInteger.ONE);
    return List.of(
        RawPeer.frame(0, RawPeer.attach(0, Role.SENDER, null)),
        RawPeer.frame(0, RawPeer.attach(1, Role.RECEIVER, queue.path())),
        RawPeer.frame(0, coordinator),
        RawPeer.frame(0, RawPeer.flow(1, 1)),
        RawPeer.frame(
            0,
            RawPeer.transfer(0, 0),
            new Header(),
            new MessageAnnotations(Map.of(Symbol.valueOf("x-opt-delivery-delay"), 0L)),
            properties,
            new ApplicationProperties(Map.of("count", 1)),
            new AmqpValue(Map.of("list", List.of(1.5, new UUID(1, 2), new Binary(new byte[3]))))),
        RawPeer.frame(0, RawPeer.transfer(2, 1), new AmqpValue(new Declare())),
        RawPeer.frame(0, RawPeer.disposition(RawPeer.transfer(1, 0), new Modified(), true)),
        RawPeer.frame(0, detach),
        RawPeer.frame(0, new End()),
        RawPeer.frame(0, new Close()));
  }

  private static byte[] mutate(byte[] valid, Random random) {
    byte[] mutant = valid.clone();
    byte[] codes = {
      0, 0x40, 0x45, (byte) 0xb0, (byte) 0xd0, (byte) 0xd1, (byte) 0xf0, 0x7f, (byte) 0xff
    };
    for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
      mutant[random.nextInt(mutant.length)] =
          random.nextBoolean() ? codes[random.nextInt(codes.length)] : (byte) random.nextInt();
    }
    return random.nextInt(10) == 0 ? Arrays.copyOf(mutant, random.nextInt(mutant.length)) : mutant;
  }

  /** Returns false if the socket was closed first. */
  private static boolean writeUntilRefused(RawPeer peer, List<byte[]> parts) {
    try {
      peer.write(parts.toArray(byte[][]::new));
      return true;
    } catch (IOException closed) {
      return false;
    }
  }

  private List<RawPeer> connect() throws IOException {
    while (peers.size() < PEERS) {
      peers.add(RawPeer.open(hostile.token()));
    }
    return peers;
  }

  private void othersGoOn() throws IOException {
    RestQueue other = RestQueue.in(domain, Map.of());
    try (RawPeer honest = RawPeer.open(TestServer.adminToken())) {
      honest.sendTo(0, other.path());
      assertThat(honest.transferAndWait(0, new AmqpValue("over AMQP")))
          .isInstanceOf(Accepted.class);
      assertThat(other.take().payload().asText()).isEqualTo("over AMQP");
      other.enqueue("over-rest").expect(201);
      honest.receiveFrom(1, other.path(), 1);
      honest.expect(Transfer.class);
    }
  }
}

package io.restante.test.amqp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import io.restante.amqp.peer.Frames;
import io.restante.amqp.peer.Mutants;
import io.restante.test.fixture.TestDomain;
import io.restante.test.fixture.TestPrincipal;
import io.restante.test.harness.Metrics;
import io.restante.test.harness.ServerLog;
import io.restante.test.harness.Soak;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.RestQueue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Peers that waste what they can. REST and other AMQP clients go on, and all memory comes back.
 * These cases need real sockets, threads or services. The module protocols has the others as unit
 * tests.
 */
@Tag("slow")
class HostilePeersIT {
  private static final int PEERS = 100;
  private static final int MIB = 1 << 20;

  /** The unit tests have 600. These show that the real services take what a mutant stores. */
  private static final int MUTANTS = Soak.size(150, 600);

  private final TestDomain domain = TestDomain.newDomain();
  private final RestQueue queue =
      RestQueue.in(domain, Map.of("payloadLimitBytes", MIB, "maxInFlightBytes", 1 << 30));
  private final TestPrincipal hostile = domain.principalWith("queue:enqueue", "queue:consume");
  private final List<SocketPeer> peers = new ArrayList<>();

  @AfterEach
  void everythingIsGivenBack() {
    for (SocketPeer peer : peers) {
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
      peers.add(new SocketPeer());
    }
    peers.get(PEERS - 1).awaitEnd();
    assertThat(Metrics.of("restante_amqp_connections")).isEqualTo(20);
    queue.enqueue("rest").expect(201);

    TestServer.passTime(Duration.ofSeconds(10));

    for (SocketPeer peer : peers) {
      peer.awaitEnd();
    }
  }

  @Test
  void unfinishedMessagesGetHalfOfTheMemory() throws IOException {
    Transfer part = Frames.transfer(0, 0);
    part.setMore(true);
    byte[] frame = Frames.frame(0, part, new byte[60_000]);
    for (SocketPeer peer : connect()) {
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
    Flow closedWindow = Frames.flow(0, 100);
    closedWindow.setIncomingWindow(UnsignedInteger.ZERO);
    for (SocketPeer peer : connect()) {
      peer.send(Frames.attach(0, Role.RECEIVER, queue.path()));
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
    Mutants mutants = new Mutants(hostile.token(), queue.path());
    ServerLog log = ServerLog.fromNow();
    for (int i = 0; i < MUTANTS; i++) {
      try (SocketPeer peer = new SocketPeer()) {
        writeUntilRefused(peer, mutants.next(peer));
        assertThatCode(
                () -> {
                  peer.endOutput();
                  peer.awaitEnd();
                })
            .as(mutants.last())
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

  /** Returns false if the socket was closed first. */
  private static boolean writeUntilRefused(SocketPeer peer, List<byte[]> parts) {
    try {
      peer.write(parts.toArray(byte[][]::new));
      return true;
    } catch (UncheckedIOException closed) {
      return false;
    }
  }

  private List<SocketPeer> connect() throws IOException {
    while (peers.size() < PEERS) {
      peers.add(SocketPeer.open(hostile.token()));
    }
    return peers;
  }

  private void othersGoOn() throws IOException {
    RestQueue other = RestQueue.in(domain, Map.of());
    try (SocketPeer honest = SocketPeer.open(TestServer.adminToken())) {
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

package io.restante.amqp.connection;

import static io.restante.amqp.peer.Frames.attach;
import static io.restante.amqp.peer.Frames.flow;
import static io.restante.amqp.peer.Frames.frame;
import static io.restante.amqp.peer.Frames.opening;
import static io.restante.amqp.peer.Frames.transfer;
import static io.restante.protocol.resource.Commands.Kind.SEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.messaging.Data;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Close;
import org.apache.qpid.proton.amqp.transport.Disposition;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.junit.jupiter.api.Test;

/** The limits for connections, and for the bytes that the node holds for them. */
class LimitsTest extends NodeCase {
  private static final int PEERS = 100;
  private static final int PART = 60_000;

  @Test
  void principalHasAHundredConnectionsAndHalfAFrameEndsWithTheIdleTime() {
    byte[] half = Arrays.copyOf(frame(0, transfer(0, 0), new byte[PART]), PART / 2);
    List<MemoryPeer> peers = openAll(PEERS);
    peers.forEach(peer -> peer.write(half));
    MemoryPeer more = connect();

    more.write(opening(TOKEN));

    assertThat(more.closeCondition()).isEqualTo("amqp:resource-limit-exceeded");
    othersGoOn();
    threads.pass(Duration.ofSeconds(60));
    assertThat(peers).noneMatch(MemoryPeer::hasEnded);
    threads.pass(Duration.ofSeconds(3));
    assertThat(peers).allMatch(MemoryPeer::isClosedByNode);
    assertThat(open().hasEnded()).as("the next connection of the principal").isFalse();
  }

  @Test
  void receiversWithoutCreditHoldNoMessage() {
    queue.add(1);
    for (MemoryPeer peer : openAll(PEERS)) {
      peer.receiveFrom(0, queue.path(), 0);
      peer.expect(Attach.class);
    }

    othersGoOn();
    assertThat(queue.deliveries("m1")).isZero();
  }

  @Test
  void socketPausesWhileAMebibyteWaitsForItsCommit() {
    MemoryPeer peer = open();
    peer.sendTo(0, queue.path());
    commands.hold(SEND);

    for (int i = 0; i < 40; i++) {
      peer.send(peer.nextTransfer(0), new Data(new Binary(new byte[PART])));
    }

    assertThat(peer.isPaused()).isTrue();
    assertThat(meter("memory_bytes")).isBetween((long) MIB - PART, (long) MIB + PART);
    commands.resume();
    assertThat(peer.isPaused()).isFalse();
    assertThat(queue.ids()).hasSize(40);
  }

  @Test
  void incompleteMessageEndsWithTheIdleTimeInSpiteOfHeartbeats() {
    MemoryPeer peer = open();
    peer.sendTo(0, queue.path());
    sendParts(peer, 0, 1);

    peer.stayFor(Duration.ofSeconds(59));
    assertThat(peer.hasEnded()).isFalse();
    peer.stayFor(Duration.ofSeconds(1));

    assertThat(peer.expect(Close.class).getError().getDescription()).contains("incomplete");
  }

  @Test
  void incompleteMessagesOfAConnectionHaveFiveMebibytes() {
    MemoryPeer peer = open();
    for (int handle = 0; handle < 6; handle++) {
      assertThat(peer.hasEnded()).isFalse();
      peer.sendTo(handle, queue.path());
      sendParts(peer, handle, 17);
    }

    assertThat(peer.expect(Close.class).getError().getDescription()).contains("5 MiB");
  }

  @Test
  void sendersThatHaveUsedUpTheMemoryFinishOneAfterTheOther() {
    settings.put("restante.amqp.memory-bytes", Integer.toString(16 * MIB));
    List<MemoryPeer> peers = openAll(10);
    for (MemoryPeer peer : peers) {
      peer.sendTo(0, queue.path());
      sendParts(peer, 0, 17);
    }
    assertThat(peers).anyMatch(MemoryPeer::isPaused);
    assertThat(meter("memory_bytes")).isBetween(8L * MIB, 9L * MIB);
    othersGoOn();

    peers.forEach(peer -> peer.send(transfer(0, 0)));
    threads.pass(Duration.ofSeconds(5));

    assertThat(peers)
        .allSatisfy(peer -> assertThat(peer.frames()).hasExactlyElementsOfTypes(Disposition.class));
  }

  @Test
  void receiverThatDoesNotReadGetsNoMoreLeasesUntilItReadsAgain() {
    queue.add(3, MIB, null);
    MemoryPeer peer = open();
    peer.stopReading();

    peer.receiveFrom(0, queue.path(), 10);
    assertThat(queue.states()).containsExactly("LEASED", "READY", "READY");
    peer.readAgain();

    assertThat(queue.states()).containsOnly("LEASED");
  }

  @Test
  void receiverThatDoesNotReadIsDisconnectedAfterTheIdleTime() {
    queue.add(1);
    MemoryPeer peer = open();
    peer.stopReading();
    peer.receiveFrom(0, queue.path(), 1);

    peer.stayFor(Duration.ofSeconds(59));
    assertThat(queue.states()).containsExactly("LEASED");
    peer.stayFor(Duration.ofSeconds(3));

    assertThat(queue.states()).containsExactly("NACKED CONNECTION_LOST");
    assertThat(peer.isClosedByNode()).isTrue();
  }

  @Test
  void closedWindowsGetTheShareOfTheirPrincipalForFiveSeconds() {
    settings.put("restante.amqp.memory-bytes", Integer.toString(16 * MIB));
    queue.add(6, MIB, null);
    List<MemoryPeer> peers = openAll(6);
    Flow closedWindow = flow(0, 100);
    closedWindow.setIncomingWindow(UnsignedInteger.ZERO);
    for (MemoryPeer peer : peers) {
      peer.send(attach(0, Role.RECEIVER, queue.path()));
      peer.send(closedWindow);
    }

    assertThat(queue.count("LEASED")).isEqualTo(4);
    othersGoOn();
    threads.pass(Duration.ofSeconds(4));
    assertThat(peers).noneMatch(MemoryPeer::hasEnded);
    threads.pass(Duration.ofSeconds(1));
    assertThat(peers.get(0).hasEnded()).isTrue();
  }

  /** Sends the first frames of a message. Its delivery id is the handle. */
  private static void sendParts(MemoryPeer peer, int handle, int parts) {
    Transfer part = transfer(handle, handle);
    part.setMore(true);
    for (int i = 0; i < parts; i++) {
      peer.send(part, new byte[PART]);
    }
  }

  private List<MemoryPeer> openAll(int count) {
    return Stream.generate(this::open).limit(count).toList();
  }
}

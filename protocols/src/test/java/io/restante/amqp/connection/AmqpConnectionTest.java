package io.restante.amqp.connection;

import static io.restante.amqp.peer.Frames.attach;
import static io.restante.amqp.peer.Frames.detach;
import static io.restante.amqp.peer.Frames.disposition;
import static io.restante.amqp.peer.Frames.flow;
import static io.restante.amqp.peer.Frames.frame;
import static io.restante.amqp.peer.Frames.header;
import static io.restante.amqp.peer.Frames.id;
import static io.restante.amqp.peer.Frames.opening;
import static io.restante.amqp.peer.Frames.transfer;
import static io.restante.protocol.resource.Commands.Kind.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.amqp.peer.Frames;
import io.restante.error.ErrorCode;
import io.restante.protocol.resource.FakeQueue;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Close;
import org.apache.qpid.proton.amqp.transport.Detach;
import org.apache.qpid.proton.amqp.transport.Disposition;
import org.apache.qpid.proton.amqp.transport.Open;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of a connection, its idle time and its end. */
class AmqpConnectionTest extends NodeCase {
  @Test
  void bytesThatArriveAtAnyPointOfAStepAreAnswered() {
    int point = 0;
    for (; ; point++) {
      FakeQueue target = services.queue("point-" + point);
      MemoryPeer peer = open();
      threads.interrupt(point, () -> peer.send(transfer(0, 1), id("second"), TEXT));

      peer.write(
          frame(0, attach(0, Role.SENDER, target.path())),
          frame(0, transfer(0, 0), id("first"), TEXT));
      if (!threads.wasInterrupted()) {
        break;
      }

      assertThat(target.ids()).as("at point %d", point).containsExactly("first", "second");
      assertThat(peer.frames()).filteredOn(Disposition.class::isInstance).hasSize(2);
      peer.close();
    }
    assertThat(point).as("points of the steps").isGreaterThan(10);
  }

  @Test
  void openThatArrivesAtAnyPointOfTheLoginIsAnswered() {
    int point = 0;
    for (; ; point++) {
      MemoryPeer peer = connect();
      threads.interrupt(point, () -> peer.write(header(), frame(0, Frames.open())));

      peer.write(Frames.saslHeader(), Frames.login("PLAIN", "\0test\0" + TOKEN));
      if (!threads.wasInterrupted()) {
        break;
      }

      assertThat(peer.frames()).as("at point %d", point).last().isInstanceOf(Open.class);
      assertThat(peer.hasEnded()).isFalse();
    }
    assertThat(point).as("points of the steps").isGreaterThan(5);
  }

  @Test
  void socketThatEndsAtAnyPointOfAStepLeavesNoLease() {
    int point = 0;
    for (; ; point++) {
      FakeQueue source = services.queue("point-" + point);
      source.add(3);
      MemoryPeer peer = connect();
      threads.interrupt(point, peer::close);

      peer.write(
          opening(TOKEN), frame(0, attach(0, Role.RECEIVER, source.path())), frame(0, flow(0, 2)));
      if (!threads.wasInterrupted()) {
        break;
      }

      assertThat(source.states()).as("at point %d", point).doesNotContain("LEASED");
      assertThat(peer.isClosedByNode()).isTrue();
    }
    assertThat(point).as("points of the steps").isGreaterThan(10);
  }

  @Test
  void framesThatArriveWithTheEndOfTheSocketCount() {
    queue.add(1);
    MemoryPeer peer = open();
    peer.receiveFrom(0, queue.path(), 1);
    Transfer received = peer.expect(Transfer.class);
    peer.sendTo(1, queue.path());

    threads.together(
        () -> {
          peer.send(disposition(received, Accepted.getInstance(), true));
          peer.send(detach(0));
          peer.send(peer.nextTransfer(1), id("last"), TEXT);
          peer.close();
        });

    assertThat(queue.ids()).containsExactly("m1", "last");
    assertThat(queue.states()).containsExactly("ACKED", "READY");
  }

  @Test
  void serverSendsHeartbeatsAndClosesASilentConnection() {
    MemoryPeer silent = openWithIdleTime(200);
    assertThat(silent.expect(Open.class).getIdleTimeOut().intValue()).isEqualTo(30_000);
    for (int i = 0; i < 299; i++) {
      threads.pass(Duration.ofMillis(200));
      assertThat(silent.frames()).containsOnly("heartbeat");
    }

    threads.pass(Duration.ofMillis(1_200));

    assertThat(silent.closeCondition()).isEqualTo("amqp:resource-limit-exceeded");
  }

  @ParameterizedTest
  @ValueSource(ints = {4_000, 7_000, 30_000})
  void idleConnectionGetsItsHeartbeatsInTime(int millis) {
    MemoryPeer peer = openWithIdleTime(millis);
    peer.expect(Open.class);

    for (int i = 0; i < 20; i++) {
      peer.stayFor(Duration.ofMillis(millis / 2 + 1_000));
      assertThat(peer.frames()).containsOnly("heartbeat");
    }
  }

  @Test
  void idleTimeBelowAHundredMillisecondsIsRefused() {
    assertThat(openWithIdleTime(99).closeCondition()).isEqualTo("amqp:invalid-field");
    assertThat(openWithIdleTime(100).hasEnded()).isFalse();
  }

  @Test
  void heartbeatsOfTheClientKeepItsConnection() {
    MemoryPeer peer = open();

    peer.stayFor(Duration.ofMinutes(5));

    assertThat(peer.frames()).isEmpty();
    assertThat(peer.hasEnded()).isFalse();
  }

  @ParameterizedTest
  @EnumSource
  void answerToAFarewellWaitsForTheSettlements(Farewell farewell) {
    MemoryPeer peer = receiverWithAMessage();
    commands.hold(RELEASE);

    peer.send(farewell.frame());
    threads.pass(Duration.ofMillis(4_999));
    assertThat(peer.frames()).isEmpty();
    commands.only(RELEASE).finish();

    assertThat(peer.next()).hasSameClassAs(farewell.frame());
    assertThat(queue.states()).containsExactly("READY");
  }

  @ParameterizedTest
  @EnumSource
  void farewellIsAnsweredAfterFiveSecondsAndItsSettlementsGoOn(Farewell farewell) {
    MemoryPeer peer = receiverWithAMessage();
    commands.hold(RELEASE);

    peer.send(farewell.frame());
    threads.pass(Duration.ofSeconds(5));
    assertThat(peer.next()).hasSameClassAs(farewell.frame());
    threads.pass(Duration.ofSeconds(5));
    commands.only(RELEASE).fail(ErrorCode.UNAVAILABLE);
    threads.pass(Duration.ofMillis(500));
    commands.only(RELEASE).finish();

    assertThat(queue.states()).containsExactly("READY");
    assertThat(peer.frames()).isEmpty();
  }

  @Test
  void framesBehindADetachWaitForItsAnswer() {
    MemoryPeer peer = receiverWithAMessage();
    commands.hold(RELEASE);

    peer.send(detach(0));
    peer.receiveFrom(0, queue.path(), 1);
    assertThat(peer.frames()).isEmpty();
    commands.resume();

    assertThat(peer.frames()).hasExactlyElementsOfTypes(Detach.class, Attach.class, Transfer.class);
  }

  @Test
  void nodeThatStopsReleasesTheMessagesBeforeItCloses() {
    MemoryPeer peer = receiverWithAMessage();
    commands.hold(RELEASE);

    CompletableFuture<Void> ended = peer.connection().force("The node stops.", true);
    threads.run();
    assertThat(ended).isNotDone();
    commands.only(RELEASE).finish();

    assertThat(ended).isCompleted();
    assertThat(peer.closeCondition()).isEqualTo("amqp:connection:forced");
    assertThat(peer.isToldToGoAway()).isTrue();
    assertThat(queue.states()).containsExactly("READY");
  }

  @Test
  void clientHasTwoSecondsToReadTheLastFrames() {
    MemoryPeer peer = open();
    peer.stopReading();

    peer.send(new Close());
    threads.pass(Duration.ofMillis(1_999));
    assertThat(peer.hasEnded()).isFalse();
    threads.pass(Duration.ofMillis(1));

    assertThat(peer.isClosedByNode()).isTrue();
  }

  private MemoryPeer receiverWithAMessage() {
    queue.add(1);
    MemoryPeer peer = open();
    peer.receiveFrom(0, queue.path(), 1);
    peer.expect(Transfer.class);
    return peer;
  }

  private MemoryPeer openWithIdleTime(int millis) {
    Open open = Frames.open();
    open.setIdleTimeOut(UnsignedInteger.valueOf(millis));
    MemoryPeer peer = connect();
    peer.logIn("PLAIN", "\0test\0" + TOKEN);
    peer.write(header(), frame(0, open));
    return peer;
  }
}

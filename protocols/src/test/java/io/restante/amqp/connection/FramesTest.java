package io.restante.amqp.connection;

import static io.restante.amqp.peer.Frames.attach;
import static io.restante.amqp.peer.Frames.begin;
import static io.restante.amqp.peer.Frames.deepFrame;
import static io.restante.amqp.peer.Frames.flow;
import static io.restante.amqp.peer.Frames.frame;
import static io.restante.amqp.peer.Frames.join;
import static io.restante.amqp.peer.Frames.opening;
import static io.restante.amqp.peer.Frames.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.amqp.peer.Frames;
import io.restante.amqp.peer.Mutants;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.transport.Close;
import org.apache.qpid.proton.amqp.transport.End;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.FrameBody;
import org.apache.qpid.proton.amqp.transport.Role;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Frames that are valid, illegal or damaged. */
class FramesTest extends NodeCase {
  private static final int MUTANTS = 600;

  static Stream<Arguments> violations() {
    byte[] attach = frame(0, attach(0, Role.SENDER, "orders"));
    Flow acquiring = flow(0, 1);
    acquiring.setProperties(Map.of(Symbol.valueOf("txn-id"), new Binary(new byte[1])));
    return Stream.of(
        violation("a second open", "amqp:illegal-state", frame(0, Frames.open())),
        violation("a session too many", "amqp:connection:framing-error", frame(256, begin())),
        violation("a channel without a session", "amqp:illegal-state", frame(1, flow(0, 1))),
        violation("a handle in use", "amqp:session:handle-in-use", attach, attach),
        violation("a second begin", "amqp:illegal-state", frame(0, begin())),
        violation(
            "a transfer of a receiver",
            "amqp:not-allowed",
            frame(0, attach(0, Role.RECEIVER, "orders")),
            frame(0, transfer(0, 0), TEXT)),
        violation(
            "a sender without a delivery count",
            "amqp:invalid-field",
            frame(
                0, with(attach(0, Role.SENDER, "orders"), it -> it.setInitialDeliveryCount(null)))),
        violation(
            "credit without a handle",
            "amqp:invalid-field",
            frame(0, with(flow(0, 1), it -> it.setHandle(null)))),
        violation(
            "a transfer without a tag",
            "amqp:invalid-field",
            attach,
            frame(0, with(transfer(0, 0), it -> it.setDeliveryTag(null)), TEXT)),
        violation(
            "a tag of 33 bytes",
            "amqp:invalid-field",
            attach,
            frame(
                0, with(transfer(0, 0), it -> it.setDeliveryTag(new Binary(new byte[33]))), TEXT)),
        violation(
            "two ids for one delivery",
            "amqp:invalid-field",
            attach,
            frame(0, with(transfer(0, 0), it -> it.setMore(true)), TEXT),
            frame(0, transfer(0, 1), TEXT)),
        violation(
            "a transfer that is resumed",
            "amqp:not-implemented",
            attach,
            frame(0, with(transfer(0, 0), it -> it.setResume(true)), TEXT)),
        violation("transactional acquisition", "amqp:not-implemented", attach, frame(0, acquiring)),
        violation(
            "a frame above 64 KiB",
            "amqp:connection:framing-error",
            attach,
            frame(0, transfer(0, 0), new byte[66_000])));
  }

  @ParameterizedTest
  @MethodSource("violations")
  void framesThatBreakTheProtocolCloseTheConnectionWithTheirError(byte[] frames, String condition) {
    MemoryPeer peer = open();

    peer.write(frames);

    assertThat(peer.closeCondition()).isEqualTo(condition);
  }

  @Test
  void openFrameMustBeOnChannelZero() {
    MemoryPeer peer = connect();
    peer.logIn("PLAIN", "\0user\0" + TOKEN);

    peer.write(Frames.header(), frame(1, Frames.open()));

    assertThat(peer.closeCondition()).isEqualTo("amqp:connection:framing-error");
  }

  @Test
  void unknownHandleEndsOnlyItsSession() {
    for (FrameBody unknown : List.of(flow(7, 1), transfer(7, 0), Frames.detach(7))) {
      MemoryPeer peer = open();

      peer.send(unknown);

      assertThat(peer.expect(End.class).getError().getCondition().toString())
          .isEqualTo("amqp:session:unattached-handle");
      peer.write(frame(0, new End()), frame(0, begin()));
      peer.sendTo(0, queue.path());
    }
  }

  @Test
  void deepFramesCloseTheirConnections() {
    for (int i = 0; i < 100; i++) {
      MemoryPeer peer = open();
      peer.write(deepFrame());
      assertThat(peer.closeCondition()).isEqualTo("amqp:decode-error");
    }
    othersGoOn();
  }

  @Test
  void conversationWithoutMutationStoresItsMessage() {
    MemoryPeer peer = open();

    peer.write(Mutants.conversation(queue.path()).toArray(byte[][]::new));

    assertThat(peer.expect(Close.class).getError()).isNull();
    assertThat(queue.ids()).hasSize(1);
  }

  @Test
  void conversationMayArriveByteByByte() {
    MemoryPeer peer = connect();

    for (byte next :
        join(opening(TOKEN), join(Mutants.conversation(queue.path()).toArray(byte[][]::new)))) {
      peer.write(new byte[] {next});
    }

    assertThat(peer.expect(Close.class).getError()).isNull();
    assertThat(queue.ids()).hasSize(1);
  }

  @Test
  void mutatedFramesBeforeAndAfterTheLoginEndTheirConnection() {
    Mutants mutants = new Mutants(TOKEN, queue.path());
    for (int i = 0; i < MUTANTS; i++) {
      MemoryPeer peer = connect();
      peer.write(mutants.next(peer).toArray(byte[][]::new));
      peer.close();
      assertThat(peer.isClosedByNode()).as(mutants.last()).isTrue();
    }
    assertThat(queue.ids()).as("messages of the mutants").hasSizeGreaterThan(MUTANTS / 10);
    othersGoOn();
  }

  private static Arguments violation(String name, String condition, byte[]... frames) {
    return Arguments.of(Named.of(name, join(frames)), condition);
  }

  private static <T> T with(T body, Consumer<T> change) {
    change.accept(body);
    return body;
  }
}

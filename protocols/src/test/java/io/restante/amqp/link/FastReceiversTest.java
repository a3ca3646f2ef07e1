package io.restante.amqp.link;

import static io.restante.amqp.peer.Frames.attach;
import static io.restante.amqp.peer.Frames.disposition;
import static io.restante.amqp.peer.Frames.flow;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.amqp.connection.MemoryPeer;
import io.restante.amqp.connection.NodeCase;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.junit.jupiter.api.Test;

/** The messages that receivers with a large credit hold, by their speed. */
class FastReceiversTest extends NodeCase {
  private static final int CREDIT = 1_000_000;
  private static final Duration STEP = Duration.ofMillis(10);

  @Test
  void slowReceiverBesideAFastOneHoldsAHundredMessages() {
    queue.add(2_000);
    Receiver fast = new Receiver();
    Receiver slow = new Receiver();

    for (int step = 0; step < 20; step++) {
      fast.accept(50);
      slow.accept(1);
      threads.pass(STEP);
    }

    assertThat(fast.held()).isEqualTo(250);
    assertThat(slow.held()).isEqualTo(100);
  }

  @Test
  void receiverThatSlowsDownReturnsToAHundredMessages() {
    queue.add(2_000);
    Receiver receiver = new Receiver();
    for (int step = 0; step < 20; step++) {
      receiver.accept(50);
      threads.pass(STEP);
    }

    for (int step = 0; step < 200; step++) {
      receiver.accept(1);
      threads.pass(STEP);
    }

    assertThat(receiver.held()).isEqualTo(100);
  }

  @Test
  void oneAcknowledgementOfManyMessagesIsNoSpeed() {
    queue.add(1_000);
    Receiver receiver = new Receiver();

    receiver.accept(100);
    receiver.accept(100);
    threads.pass(Duration.ofMillis(50));
    receiver.accept(1);

    assertThat(receiver.held()).isEqualTo(100);
  }

  @Test
  void thousandLinksThatTakeNothingStayWithinTheMemoryOfTheNode() {
    settings.put("restante.amqp.memory-bytes", Integer.toString(16 * MIB));
    queue.add(3_000, 10_000, null);

    for (int connection = 0; connection < 20; connection++) {
      MemoryPeer peer = open(connection % 2 == 0 ? TOKEN : "other");
      for (int handle = 0; handle < 50; handle++) {
        Flow closedWindow = flow(handle, CREDIT);
        closedWindow.setIncomingWindow(UnsignedInteger.ZERO);
        var link = attach(handle, Role.RECEIVER, queue.path());
        link.setName("link-" + handle);
        peer.send(link);
        peer.send(closedWindow);
      }
    }

    assertThat(meter("links")).isEqualTo(1_000);
    assertThat(meter("memory_bytes")).isBetween(4L * MIB, 16L * MIB);
  }

  private final class Receiver {
    private final MemoryPeer peer = open();
    private final Deque<Transfer> transfers = new ArrayDeque<>();

    Receiver() {
      peer.receiveFrom(0, queue.path(), CREDIT);
    }

    int held() {
      peer.frames().stream()
          .filter(Transfer.class::isInstance)
          .map(Transfer.class::cast)
          .forEach(transfers::add);
      return transfers.size();
    }

    void accept(int messages) {
      assertThat(held()).isGreaterThanOrEqualTo(messages);
      for (int i = 0; i < messages; i++) {
        peer.send(disposition(transfers.remove(), Accepted.getInstance(), true));
      }
    }
  }
}

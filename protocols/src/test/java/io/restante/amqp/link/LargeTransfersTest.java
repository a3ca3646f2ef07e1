package io.restante.amqp.link;

import static io.restante.amqp.peer.Frames.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.amqp.connection.MemoryPeer;
import io.restante.amqp.connection.NodeCase;
import io.restante.engine.body.ByteSemaphore;
import java.time.Duration;
import java.util.Arrays;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.messaging.Data;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.apache.qpid.proton.amqp.messaging.Rejected;
import org.apache.qpid.proton.amqp.transport.Detach;
import org.apache.qpid.proton.amqp.transport.Disposition;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.apache.qpid.proton.message.Message;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Messages above 1 MiB, which share the node's memory for large messages. */
class LargeTransfersTest extends NodeCase {
  private static final int PART = 60_000;

  private final MemoryPeer peer = open();

  @BeforeEach
  void attach() {
    queue.limitPayloads(4 * MIB);
    peer.sendTo(0, queue.path());
  }

  @Test
  void largeMessageWaitsForMemoryWhileOthersGoOn() {
    ByteSemaphore.Share all = largeInput.ask(32 * MIB);

    send(3 * MIB, true);
    assertThat(peer.isPaused()).isTrue();
    othersGoOn();
    all.release();
    threads.run();

    assertThat(peer.expect(Disposition.class).getState()).isInstanceOf(Accepted.class);
    assertThat(queue.ids()).containsExactly("large");
  }

  @Test
  void messageAboveTheLimitIsRejectedAndTheLinkGoesOn() {
    send(5 * MIB, true);

    assertThat(((Rejected) peer.expect(Disposition.class).getState()).getError().getDescription())
        .contains("must be at most");
    assertThat(peer.transferAndWait(0, id("small"), TEXT)).isInstanceOf(Accepted.class);
  }

  @Test
  void unfinishedMessageAboveTheLimitDetachesItsLink() {
    send(5 * MIB, false);

    peer.stayFor(Duration.ofSeconds(2));

    assertThat(peer.expect(Detach.class).getError().getCondition().toString())
        .isEqualTo("amqp:link:message-size-exceeded");
  }

  @Test
  void senderThatIsLostFreesTheMemoryOfItsMessage() {
    send(3 * MIB, false);
    ByteSemaphore.Share all = largeInput.ask(32 * MIB);
    assertThat(all.granted().toCompletableFuture()).isNotDone();

    peer.close();

    assertThat(all.granted().toCompletableFuture()).isCompleted();
    all.release();
  }

  private void send(int bytes, boolean ends) {
    byte[] message = encode(id("large"), new Data(new Binary(new byte[bytes])));
    Transfer transfer = peer.nextTransfer(0);
    for (int from = 0; from < message.length; from += PART) {
      int to = Math.min(message.length, from + PART);
      transfer.setMore(!ends || to < message.length);
      peer.send(transfer, (Object) Arrays.copyOfRange(message, from, to));
    }
  }

  private static byte[] encode(Properties properties, Data body) {
    Message message = Message.Factory.create();
    message.setProperties(properties);
    message.setBody(body);
    byte[] bytes = new byte[body.getValue().getLength() + PART];
    return Arrays.copyOf(bytes, message.encode(bytes, 0, bytes.length));
  }
}

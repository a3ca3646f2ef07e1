package io.restante.amqp.link;

import static io.restante.amqp.peer.Frames.attach;
import static io.restante.amqp.peer.Frames.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.amqp.connection.MemoryPeer;
import io.restante.amqp.connection.NodeCase;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.messaging.Properties;
import org.apache.qpid.proton.amqp.messaging.Source;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Detach;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.Transfer;
import org.junit.jupiter.api.Test;

/** A sender learns of each refusal, also if it cannot get the outcome "rejected". */
class RefusedTransfersTest extends NodeCase {
  private final MemoryPeer peer = open();

  @Test
  void unknownAddressIsRejectedWithTheTagOfItsTransfer() {
    peer.sendTo(0, null);

    ErrorCondition error = peer.rejectionOf(0, toUnknownQueue(), TEXT);

    assertThat(error.getCondition().toString()).isEqualTo("amqp:not-found");
    assertThat(error.getInfo().get(Symbol.valueOf("delivery-tag"))).hasToString("0");
  }

  @Test
  void settledMessageForAnUnknownAddressDetachesItsLink() {
    peer.sendTo(0, null);
    Transfer transfer = peer.nextTransfer(0);
    transfer.setSettled(true);

    peer.send(transfer, toUnknownQueue(), TEXT);

    assertThat(peer.expect(Detach.class).getError().getCondition().toString())
        .isEqualTo("amqp:not-found");
  }

  @Test
  void senderThatListsOnlyOtherOutcomesIsDetached() {
    Attach attach = attach(0, Role.SENDER, null);
    ((Source) attach.getSource()).setOutcomes(Accepted.DESCRIPTOR_SYMBOL);
    peer.send(attach);
    peer.frames();

    peer.send(peer.nextTransfer(0), toUnknownQueue(), TEXT);

    assertThat(peer.frames()).singleElement().isInstanceOf(Detach.class);
  }

  private Properties toUnknownQueue() {
    Properties properties = id("lost");
    properties.setTo(queue.path() + "-unknown");
    return properties;
  }
}

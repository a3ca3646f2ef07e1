package io.restante.amqp.link;

import static io.restante.amqp.peer.Frames.flow;

import io.restante.amqp.connection.MemoryPeer;
import io.restante.amqp.connection.NodeCase;
import java.util.List;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.Transfer;

/** A test with one connection, whose link with the handle 0 receives from the queue. */
abstract class ReceiverCase extends NodeCase {
  final MemoryPeer peer = open();

  /** Attaches the link, and gives it credit. */
  final void attachWith(int credit) {
    peer.receiveFrom(0, queue.path(), credit);
    peer.expect(Attach.class);
  }

  /** Adds messages to the queue, attaches the link, and returns their transfers. */
  final List<Transfer> receive(int messages) {
    queue.add(messages);
    attachWith(messages);
    return peer.expectTransfers(messages);
  }

  /** Allows a number of deliveries since the attach, and asks the node to use up the credit. */
  final void drain(int credit) {
    Flow drain = flow(0, credit);
    drain.setDrain(true);
    peer.send(drain);
  }
}

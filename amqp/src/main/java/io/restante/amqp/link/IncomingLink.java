package io.restante.amqp.link;

import io.restante.amqp.Conditions;
import io.restante.amqp.Memory;
import io.restante.amqp.resource.Targets;
import io.restante.body.AmqpMessage;
import io.restante.error.ValidationFailedException;
import io.restante.pipeline.Decision;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;
import org.apache.qpid.proton.amqp.messaging.Rejected;
import org.apache.qpid.proton.amqp.messaging.Released;
import org.apache.qpid.proton.amqp.transport.AmqpError;
import org.apache.qpid.proton.amqp.transport.DeliveryState;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.amqp.transport.LinkError;
import org.apache.qpid.proton.engine.Delivery;
import org.apache.qpid.proton.engine.Receiver;

/**
 * A link on which the client sends. It joins the frames of each message, and enforces the credit.
 */
abstract class IncomingLink extends AmqpLink {
  static final int CREDIT = 100;

  /** Clients send one large message at a time. */
  private static final int MOST_PARTIAL = Targets.LARGEST + Memory.LIMIT;

  private final Receiver receiver;
  private final int largest;

  /** The first frames of the current message, or null. */
  private ByteArrayOutputStream parts;

  private long size = -1;
  private long begun;

  /**
   * @param largest the bytes of larger messages are dropped as they arrive
   */
  IncomingLink(Peer peer, Receiver receiver, int largest) {
    super(peer, receiver);
    this.receiver = receiver;
    this.largest = largest;
  }

  /** Takes a complete message, or the reason why it cannot be read. */
  abstract void onMessage(Delivery delivery, Decision<AmqpMessage> message, int bytes);

  @Override
  final void onDelivery(Delivery delivery) {
    if (!delivery.equals(receiver.current())) {
      return;
    }
    if (size < 0) {
      if (receiver.getCredit() <= 0) {
        peer.fail(Conditions.of(LinkError.TRANSFER_LIMIT_EXCEEDED, "The link has no credit."));
        return;
      }
      size = 0;
      begun = peer.now();
    }
    byte[] part = new byte[delivery.available()];
    receiver.recv(part, 0, part.length);
    size += part.length;
    if (delivery.isAborted()) {
      reset();
      delivery.settle();
    } else if (delivery.isPartial()) {
      keep(part);
    } else {
      complete(delivery, part);
    }
  }

  @Override
  void tick() {
    if (size >= 0 && peer.isOver(peer.shared().config().idle(), begun)) {
      peer.fail(
          Conditions.of(
              AmqpError.RESOURCE_LIMIT_EXCEEDED, "A message has stayed incomplete for too long."));
    }
  }

  @Override
  void stop(Ending ending) {
    reset();
  }

  /** Gives more credit if half of it is used. Unanswered messages still use theirs. */
  final void replenish(int unanswered, BooleanSupplier isAllowed) {
    int used = CREDIT - receiver.getCredit() - unanswered;
    if (used >= CREDIT / 2 && !hasEnded() && isAllowed.getAsBoolean()) {
      receiver.flow(used);
    }
  }

  static void answer(Delivery delivery, DeliveryState state) {
    delivery.disposition(state);
    delivery.settle();
  }

  static Rejected rejected(ErrorCondition error) {
    Rejected rejected = new Rejected();
    rejected.setError(error);
    return rejected;
  }

  /** Drops a transfer that was under way when its link ended. */
  static void drop(Receiver receiver, Delivery delivery) {
    if (delivery.equals(receiver.current())) {
      receiver.recv();
      if (!delivery.isPartial() || delivery.isAborted()) {
        answer(delivery, Released.getInstance());
      }
    }
  }

  private void keep(byte[] part) {
    if (size > largest) {
      dropParts();
      return;
    }
    parts = parts == null ? new ByteArrayOutputStream() : parts;
    parts.writeBytes(part);
    peer.memory().add(Memory.Use.PARTIAL, part.length);
    if (peer.memory().held(Memory.Use.PARTIAL) > MOST_PARTIAL) {
      peer.fail(
          Conditions.of(
              AmqpError.RESOURCE_LIMIT_EXCEEDED,
              "The incomplete messages of a connection may have at most 5 MiB."));
    }
  }

  private void complete(Delivery delivery, byte[] last) {
    boolean fits = size <= largest;
    byte[] bytes = fits && parts != null ? joinedWith(last) : last;
    reset();
    receiver.advance();
    onMessage(delivery, Decision.from(() -> read(delivery, fits, bytes)), bytes.length);
  }

  private byte[] joinedWith(byte[] last) {
    return ByteBuffer.allocate(parts.size() + last.length)
        .put(parts.toByteArray())
        .put(last)
        .array();
  }

  private AmqpMessage read(Delivery delivery, boolean fits, byte[] bytes) {
    if (!fits) {
      throw new ValidationFailedException(
          "message", "must be at most " + receiver.getMaxMessageSize() + " bytes");
    }
    if (delivery.getMessageFormat() != 0) {
      throw Conditions.unsupported("Only the message-format 0 is supported.");
    }
    return AmqpMessage.read(bytes);
  }

  private void reset() {
    dropParts();
    size = -1;
  }

  private void dropParts() {
    if (parts != null) {
      peer.memory().add(Memory.Use.PARTIAL, -parts.size());
      parts = null;
    }
  }
}

package io.restante.amqp.link;

import io.restante.engine.body.AmqpMessage;
import io.restante.engine.body.ByteSemaphore;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.protocol.ErrorConditions;
import io.restante.protocol.resource.SendTargets;
import java.time.Duration;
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
  /** While one command commits, the transfers of the next ones arrive and are decoded. */
  static final int CREDIT = 300;

  /** How long the rest of a message that is too large may take to continue. */
  private static final Duration OVERSIZE_IDLE_TIMEOUT = Duration.ofSeconds(1);

  private final Receiver receiver;
  private final int largest;
  private final boolean mayBeLarge;

  /** Null between two messages. */
  private PartialMessage partial;

  /** Whether the rate limit holds back credit that is due. */
  private boolean withholdsCredit;

  /**
   * A complete message, or the reason why it cannot be read.
   *
   * @param share the memory of a large message, which the link must release; or null
   */
  record ArrivedMessage(
      Delivery delivery,
      RequestDecision<AmqpMessage> message,
      int bytes,
      ByteSemaphore.Share share) {}

  /** The last two arguments are those of a {@link PartialMessage}. */
  IncomingLink(PeerConnection peer, Receiver receiver, int largest, boolean mayBeLarge) {
    super(peer, receiver);
    this.receiver = receiver;
    this.largest = largest;
    this.mayBeLarge = mayBeLarge;
  }

  abstract void onMessage(ArrivedMessage arrived);

  @Override
  final void onDelivery(Delivery delivery) {
    if (!delivery.equals(receiver.current())) {
      return;
    }
    if (partial == null) {
      if (receiver.getCredit() <= 0) {
        peer.fail(ErrorConditions.of(LinkError.TRANSFER_LIMIT_EXCEEDED, "The link has no credit."));
        return;
      }
      partial = new PartialMessage(peer, largest, mayBeLarge);
    }
    byte[] part = new byte[delivery.available()];
    receiver.recv(part, 0, part.length);
    if (delivery.isAborted()) {
      reset();
      delivery.settle();
    } else if (delivery.isPartial()) {
      partial.add(part);
    } else {
      complete(delivery, part);
    }
  }

  @Override
  final boolean isBlocked() {
    return withholdsCredit;
  }

  @Override
  final boolean needsTicks() {
    return partial != null;
  }

  /**
   * A message that is too large is rejected when it is complete, so that the link stays usable. If
   * it does not end, the link is detached (AMQP 2.7.3).
   */
  @Override
  void tick() {
    if (partial == null) {
      return;
    }
    boolean isLate = partial.isOlderThan(peer.shared().config().idle());
    if (partial.size() > receiver.getMaxMessageSize().longValue()
        && (isLate || partial.hasPausedFor(OVERSIZE_IDLE_TIMEOUT))) {
      detach(ErrorConditions.of(LinkError.MESSAGE_SIZE_EXCEEDED, tooLarge()));
    } else if (isLate) {
      peer.fail(
          ErrorConditions.of(
              AmqpError.RESOURCE_LIMIT_EXCEEDED, "A message has stayed incomplete for too long."));
    }
  }

  @Override
  void stop(LinkEndCause cause) {
    reset();
  }

  /** Gives more credit if half of it is used. Unanswered messages still use theirs. */
  final void replenish(int unanswered, BooleanSupplier isAllowed) {
    int used = CREDIT - receiver.getCredit() - unanswered;
    boolean isDue = used >= CREDIT / 2 && !hasEnded();
    withholdsCredit = isDue && !isAllowed.getAsBoolean();
    if (isDue && !withholdsCredit) {
      receiver.flow(used);
    }
  }

  static void answer(Delivery delivery, DeliveryState state) {
    delivery.disposition(state);
    delivery.settle();
  }

  /** Rejects a transfer. If the sender does not take this outcome, detaches with the error. */
  final void reject(Delivery delivery, ErrorCondition error) {
    if (TerminusFields.takesRejections(receiver)) {
      answer(delivery, rejected(error));
    } else {
      detach(error);
    }
  }

  static Rejected rejected(ErrorCondition error) {
    Rejected rejected = new Rejected();
    rejected.setError(error);
    return rejected;
  }

  /** Drops a transfer that was in flight when its link ended. */
  static void drop(Receiver receiver, Delivery delivery) {
    if (delivery.equals(receiver.current())) {
      receiver.recv();
      if (!delivery.isPartial() || delivery.isAborted()) {
        answer(delivery, Released.getInstance());
      }
    }
  }

  private void complete(Delivery delivery, byte[] last) {
    byte[] bytes = partial.complete(last).orElse(null);
    boolean fits = partial.size() <= largest;
    ByteSemaphore.Share share = bytes == null ? null : partial.takeShare();
    reset();
    receiver.advance();
    onMessage(
        new ArrivedMessage(
            delivery,
            bytes == null
                ? RequestDecision.refused(fits ? ByteSemaphore.overloaded() : tooLarge())
                : RequestDecision.from(() -> read(delivery, bytes)),
            bytes == null ? 0 : bytes.length,
            share));
  }

  private static AmqpMessage read(Delivery delivery, byte[] bytes) {
    if (delivery.getMessageFormat() != 0) {
      throw ErrorConditions.unsupported("Only the message-format 0 is supported.");
    }
    return AmqpMessage.readSent(bytes);
  }

  private RestanteException tooLarge() {
    String advice =
        mayBeLarge && largest < SendTargets.MAX_MESSAGE_BYTES
            ? ". For more, raise payloadLimitBytes of its target, and attach again"
            : "";
    return new ValidationFailedException(
        "message", "must be at most " + receiver.getMaxMessageSize() + " bytes" + advice);
  }

  private void reset() {
    if (partial != null) {
      partial.drop();
      partial = null;
    }
  }
}

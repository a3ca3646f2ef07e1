package io.restante.amqp.connection;

import io.restante.protocol.ErrorConditions;
import java.util.Objects;
import org.apache.qpid.proton.amqp.UnsignedInteger;
import org.apache.qpid.proton.amqp.transport.AmqpError;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.amqp.transport.ReceiverSettleMode;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.Transfer;

/** The rules of AMQP 2.7.5 for the transfers of one link. */
final class TransferRules {
  private final Role role;
  private final ReceiverSettleMode mode;

  /** The first frame of the delivery that has more frames, or null. */
  private Transfer first;

  TransferRules(Attach attach) {
    this.role = attach.getRole();
    this.mode = attach.getRcvSettleMode();
  }

  /** Returns the error of the next transfer, or null. */
  ErrorCondition check(Transfer transfer) {
    if (role != Role.SENDER) {
      return ErrorConditions.of(AmqpError.NOT_ALLOWED, "Only the sender of a link transfers.");
    }
    if (transfer.getResume()) {
      return ErrorConditions.of(AmqpError.NOT_IMPLEMENTED, "Link recovery is not supported.");
    }
    String fault = fault(transfer);
    if (!transfer.getMore() || transfer.getAborted()) {
      first = null;
    } else if (first == null) {
      first = transfer;
    }
    return fault == null ? null : ErrorConditions.of(AmqpError.INVALID_FIELD, fault);
  }

  private String fault(Transfer transfer) {
    if (transfer.getRcvSettleMode() == ReceiverSettleMode.SECOND
        && mode != ReceiverSettleMode.SECOND) {
      return "A transfer cannot have the rcv-settle-mode second on a link with the mode first.";
    }
    if (first == null) {
      return transfer.getDeliveryId() == null || transfer.getDeliveryTag() == null
          ? "The first transfer of a delivery needs the delivery-id and the delivery-tag."
          : null;
    }
    UnsignedInteger format =
        Objects.requireNonNullElse(first.getMessageFormat(), UnsignedInteger.ZERO);
    return differs(transfer.getDeliveryId(), first.getDeliveryId())
            || differs(transfer.getDeliveryTag(), first.getDeliveryTag())
            || differs(transfer.getMessageFormat(), format)
        ? "All transfers of a delivery must have the same delivery-id, delivery-tag and message-format."
        : null;
  }

  private static boolean differs(Object repeated, Object original) {
    return repeated != null && !repeated.equals(original);
  }
}

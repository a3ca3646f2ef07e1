package io.restante.amqp.connection;

import java.util.Arrays;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.qpid.proton.amqp.transport.Attach;
import org.apache.qpid.proton.amqp.transport.Begin;
import org.apache.qpid.proton.amqp.transport.Detach;
import org.apache.qpid.proton.amqp.transport.Disposition;
import org.apache.qpid.proton.amqp.transport.Flow;
import org.apache.qpid.proton.amqp.transport.FrameBody;
import org.apache.qpid.proton.amqp.transport.Open;
import org.apache.qpid.proton.amqp.transport.Role;
import org.apache.qpid.proton.amqp.transport.Transfer;

/**
 * The rules of AMQP 2.7 for the fields of a single frame. Each is a MUST that proton-j does not
 * check.
 */
final class FrameFields {
  private static final int MIN_MAX_FRAME_SIZE = 512;
  private static final int MAX_TAG_BYTES = 32;

  private FrameFields() {}

  /** Returns what is wrong with a frame, or null. */
  static String fault(FrameBody body) {
    if (body instanceof Open open) {
      return open.getMaxFrameSize() != null
              && open.getMaxFrameSize().longValue() < MIN_MAX_FRAME_SIZE
          ? "The max-frame-size must be at least 512."
          : missing("open", open.getContainerId());
    }
    if (body instanceof Begin begin) {
      return missing(
          "begin", begin.getNextOutgoingId(), begin.getIncomingWindow(), begin.getOutgoingWindow());
    }
    if (body instanceof Attach attach) {
      return attach.getRole() == Role.SENDER && attach.getInitialDeliveryCount() == null
          ? "The attach of a sender needs the initial-delivery-count."
          : missing("attach", attach.getName(), attach.getHandle());
    }
    if (body instanceof Flow flow) {
      return flow.getHandle() == null && hasFieldOfLink(flow)
          ? "A flow without a handle must have no field of a link."
          : missing(
              "flow", flow.getIncomingWindow(), flow.getNextOutgoingId(), flow.getOutgoingWindow());
    }
    if (body instanceof Transfer transfer) {
      return transfer.getDeliveryTag() != null
              && transfer.getDeliveryTag().getLength() > MAX_TAG_BYTES
          ? "The delivery-tag must have at most 32 bytes."
          : missing("transfer", transfer.getHandle());
    }
    if (body instanceof Disposition disposition) {
      return missing("disposition", disposition.getFirst());
    }
    return body instanceof Detach detach ? missing("detach", detach.getHandle()) : null;
  }

  private static boolean hasFieldOfLink(Flow flow) {
    return flow.getDrain()
        || Stream.of(
                flow.getDeliveryCount(),
                flow.getLinkCredit(),
                flow.getAvailable(),
                flow.getProperties())
            .anyMatch(Objects::nonNull);
  }

  private static String missing(String frame, Object... mandatory) {
    return Arrays.asList(mandatory).contains(null)
        ? "The frame " + frame + " lacks a mandatory field."
        : null;
  }
}

package io.restante.queue;

import java.util.Objects;

/**
 * The sender of an envelope that the forward of a mailbox has moved to a queue. Only the server can
 * set it, so a consumer can trust it.
 *
 * @param principalId the id of the principal that submitted the envelope
 * @param device the name of its device. Null unless the forward has {@code deviceNames} and the
 *     principal is an enrolled device
 */
public record VerifiedSender(String principalId, String device) {
  /** The property of JMS and AMQP that has {@link #principalId}. */
  public static final String SENDER_PROPERTY = "restanteVerifiedSender";

  /** The property of JMS and AMQP that has {@link #device}. */
  public static final String DEVICE_PROPERTY = "restanteVerifiedDevice";

  /** Requires the id of the principal. */
  public VerifiedSender {
    Objects.requireNonNull(principalId, "principalId");
  }
}

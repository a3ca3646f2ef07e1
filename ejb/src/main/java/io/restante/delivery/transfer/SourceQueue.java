package io.restante.delivery.transfer;

import io.restante.error.ErrorCode;
import io.restante.identifier.Ids;
import io.restante.queue.MessageOrigin;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.ReceiveRequest;
import io.restante.queue.VerifiedSender;
import io.restante.queue.message.LeasedMessage;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.service.ReceiveCommand;
import io.restante.queue.store.QueueEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** A queue and its forward, as they were read without a lock. */
public record SourceQueue(
    QueueEntry entry, Instant createdAt, int maxLeaseSeconds, Forward forward) {
  static final int BATCH_BYTES = 4 << 20;
  static final Duration MAX_SEND_TIMEOUT = Duration.ofSeconds(25);
  private static final int LEASE_SECONDS = 60;

  ReceiveCommand receive(int messages) {
    return ReceiveCommand.ofForward(
        entry,
        forward.runsAs(),
        new ReceiveRequest(null, messages, BATCH_BYTES, lease()).allowingLarger());
  }

  /**
   * Returns how long the target may take. The leases must last longer, or an outage would use up
   * attempts.
   */
  Duration sendLimit() {
    return Collections.min(List.of(MAX_SEND_TIMEOUT, lease().dividedBy(2)));
  }

  /**
   * Returns the reason why a leased message must be parked instead of sent.
   *
   * @param forgottenBefore the target may have forgotten the ids of messages from before this time
   */
  Optional<String> obstacle(QueueMessage message, Instant forgottenBefore) {
    long firstLease = message.status().forwardFence();
    if (firstLease < message.fence()
        && (forward.hasChangedSince(firstLease)
            || message.enqueuedAt().isBefore(forgottenBefore))) {
      return Optional.of("IN_DOUBT");
    }
    if (message.hops() >= MessageOrigin.MAX_HOPS) {
      return Optional.of("TOO_MANY_HOPS");
    }
    return Ids.isValid(forward.target().messageId(message.messageId()))
        ? Optional.empty()
        : Optional.of(ErrorCode.VALIDATION_FAILED.name());
  }

  /** Returns the message for the target. It is the same for each attempt. */
  OutgoingMessage outgoing(LeasedMessage leased) {
    QueueMessage message = leased.message();
    ForwardTarget target = forward.target();
    return new OutgoingMessage(
        target.address(),
        target.messageId(message.messageId()),
        leased.body().payload(),
        leased.body().headers(),
        message.orderingKey(),
        null,
        message.expiresAt(),
        message.originIn(createdAt),
        leased.body().contentType(),
        leased.body().amqp(),
        message.subqueue(),
        null);
  }

  /**
   * Returns the verified sender for a target in this installation, or null. In another domain, the
   * name of the device could be that of another device, so only the principal stays.
   */
  VerifiedSender verifiedSender(LeasedMessage leased) {
    VerifiedSender sender = leased.body().verifiedSender();
    return sender == null || forward.target().domain().equals(entry.address().domain())
        ? sender
        : new VerifiedSender(sender.principalId(), null);
  }

  Duration lease() {
    return Duration.ofSeconds(Math.min(LEASE_SECONDS, maxLeaseSeconds));
  }
}

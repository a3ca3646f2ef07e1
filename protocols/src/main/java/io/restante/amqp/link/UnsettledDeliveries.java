package io.restante.amqp.link;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.mailbox.MailboxAddress;
import io.restante.protocol.lease.ConsumerLeases;
import io.restante.protocol.resource.MessageFeed;
import io.restante.protocol.resource.OutboundDelivery;
import io.restante.protocol.resource.SendTargets;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.qpid.proton.amqp.messaging.Accepted;
import org.apache.qpid.proton.amqp.messaging.Modified;
import org.apache.qpid.proton.amqp.messaging.Outcome;
import org.apache.qpid.proton.amqp.messaging.Rejected;
import org.apache.qpid.proton.amqp.messaging.Released;
import org.apache.qpid.proton.amqp.transaction.TransactionalState;
import org.apache.qpid.proton.amqp.transport.DeliveryState;
import org.apache.qpid.proton.amqp.transport.ErrorCondition;
import org.apache.qpid.proton.engine.Delivery;

/**
 * Tracks the deliveries of a link that the receiver has not yet settled. Turns their AMQP outcomes
 * into acknowledgements, nacks and releases.
 */
final class UnsettledDeliveries {
  /** The limit with those that wait for a commit: of their transaction, or of their settlement. */
  private static final int MAX_LEASES = AmqpTransaction.MAX_MEMBERS + 1_000;

  private static final int REMEMBERED_RELEASES = 1_000;

  /** A client counts the time to live from the send, and the node from the arrival. */
  private static final Duration EXPIRY_TOLERANCE = Duration.ofSeconds(1);

  private final AmqpLink link;
  private final PeerConnection peer;
  private final MessageFeed feed;
  private final ConsumerLeases leases;
  private final ConnectionTransactions transactions;
  private final boolean showsTokens;
  private final Set<Message> open = new LinkedHashSet<>();
  private final Set<String> released = new LinkedHashSet<>();
  private final UnsettledLimit limit;
  private boolean ended;

  UnsettledDeliveries(
      AmqpLink link,
      MessageFeed feed,
      ConsumerLeases leases,
      ConnectionTransactions transactions,
      boolean showsTokens) {
    this.link = link;
    this.peer = link.peer;
    this.feed = feed;
    this.leases = leases;
    this.transactions = transactions;
    this.showsTokens = showsTokens;
    this.limit = new UnsettledLimit(peer);
  }

  /** One transferred message. It is the context of its delivery. */
  final class Message {
    private final Delivery delivery;
    private final String id;
    private final long position;
    private final int attempt;
    private final Instant expiresAt;
    private final int size;
    private final ConsumerLeases.Lease lease;
    private final int rollbacks = transactions.rollbacks();

    private Message(Delivery delivery, OutboundDelivery message) {
      this.delivery = delivery;
      this.id = message.id();
      this.position = message.position();
      this.attempt = message.attempt();
      this.expiresAt = message.expiresAt();
      this.size = message.sections().capacity();
      this.lease = leases.add(message.token());
    }

    /** Returns the member of an atomic command, or nothing if the source has no leases. */
    Optional<SendTargets.Acknowledgement> acknowledgement() {
      return feed.lease()
          .map(any -> new SendTargets.Acknowledgement(feed.address(), lease.token()));
    }

    void committed() {
      link.wake();
      leases.forget(lease);
      IncomingLink.answer(delivery, Accepted.getInstance());
    }

    /** If the receiver has not settled the message, it keeps the message, as AMQP demands. */
    void rolledBack() {
      link.wake();
      if (delivery.remotelySettled() || ended) {
        feed.repeat(position, attempt + 1);
        leases.nack(lease, "ROLLBACK");
        delivery.settle();
      } else {
        keep(this);
      }
    }

    /** Starts the nacks of a rollback. The link may have ended, and then has no further step. */
    void submit() {
      leases.submit();
    }
  }

  /** Returns how many more messages the link may lease. */
  int room() {
    return Math.min(limit.room(), MAX_LEASES - leases.size());
  }

  UnsettledLimit limit() {
    return limit;
  }

  int size() {
    return open.size();
  }

  void add(Delivery delivery, OutboundDelivery outgoing) {
    Message message = new Message(delivery, outgoing);
    delivery.setContext(message);
    keep(message);
  }

  /** Takes the news of a receiver about a message. */
  void update(Delivery delivery) {
    if (!(delivery.getContext() instanceof Message message) || !open.contains(message)) {
      return;
    }
    DeliveryState state = delivery.getRemoteState();
    if (state instanceof TransactionalState inside && inside.getOutcome() != null) {
      remove(message);
      transactions.settle(inside, message, feed.address() instanceof MailboxAddress);
    } else if (state instanceof Outcome || delivery.remotelySettled()) {
      remove(message);
      settle(message, state instanceof Outcome ? state : Released.getInstance());
    }
  }

  /** Only the oldest message was in work. Otherwise one crash would count for 100 messages. */
  void end(LinkEndCause cause) {
    ended = true;
    if (!open.isEmpty() && feed.lease().isPresent()) {
      transactions.endedDeliveries();
    }
    boolean inWork = cause == LinkEndCause.BROKEN;
    for (Message message : List.copyOf(open)) {
      remove(message);
      if (inWork) {
        leases.nack(message.lease, "CONNECTION_LOST");
      } else {
        leases.release(message.lease);
      }
      inWork = false;
    }
  }

  private void keep(Message message) {
    open.add(message);
    limit.add(message.size);
    peer.shared().metrics().addUnsettled(1);
  }

  private void remove(Message message) {
    open.remove(message);
    limit.remove(message.size);
    peer.shared().metrics().addUnsettled(-1);
  }

  private void settle(Message message, DeliveryState outcome) {
    Optional<DeliverySettlement> failure = failure(message, outcome);
    if (outcome instanceof Released && message.rollbacks != transactions.rollbacks()) {
      // Qpid JMS releases its prefetched messages after a rollback.
      feed.repeat(message.position, message.attempt);
    }
    Settlement success = outcome instanceof Accepted ? Settlement.ACK : Settlement.RELEASE;
    leases.settle(
        message.lease,
        failure.isPresent() ? Settlement.NACK : success,
        failure.orElseGet(() -> DeliverySettlement.of(message.lease.token())),
        refusal -> answer(message, outcome, refusal));
  }

  /** Returns the nack for an outcome, or nothing if the outcome is no failure. */
  private Optional<DeliverySettlement> failure(Message message, DeliveryState outcome) {
    String token = message.lease.token();
    if (outcome instanceof Rejected rejected) {
      ErrorCondition error =
          Objects.requireNonNullElseGet(rejected.getError(), ErrorCondition::new);
      return Optional.of(
          new DeliverySettlement(
              token,
              null,
              Objects.toString(error.getCondition(), "REJECTED"),
              true,
              null,
              error.getDescription()));
    }
    if (outcome instanceof Modified modified
        && Objects.requireNonNullElse(modified.getUndeliverableHere(), false)) {
      // Qpid JMS says this of a message that has expired in its prefetch. A release lets it expire
      // here, too.
      return message.expiresAt != null
              && !message.expiresAt.isAfter(
                  peer.shared().time().get().laterTime().plus(EXPIRY_TOLERANCE))
          ? Optional.empty()
          : Optional.of(new DeliverySettlement(token, null, MessageFeed.UNDELIVERABLE, true));
    }
    if (outcome instanceof Modified modified
        && Objects.requireNonNullElse(modified.getDeliveryFailed(), false)) {
      return Optional.of(new DeliverySettlement(token, null, "MODIFIED"));
    }
    return !(outcome instanceof Accepted) && isReleasedAgain(message)
        ? Optional.of(new DeliverySettlement(token, null, "RELEASED"))
        : Optional.empty();
  }

  /**
   * Qpid JMS releases a message if its listener throws, so the message would come back for ever. It
   * also releases its prefetched messages after each rollback. That is no failure of theirs.
   */
  private boolean isReleasedAgain(Message message) {
    if (message.rollbacks != transactions.rollbacks()) {
      return false;
    }
    if (released.size() > REMEMBERED_RELEASES) {
      released.remove(released.iterator().next());
    }
    return !released.add(message.id);
  }

  private void answer(Message message, DeliveryState outcome, RestanteException refusal) {
    // A receiver that has the token may have acknowledged the message over REST.
    boolean done = refusal == null || (showsTokens && refusal.code() == ErrorCode.STALE_LEASE);
    if (!done && outcome instanceof Accepted) {
      peer.shared().metrics().acknowledgedLate();
    }
    IncomingLink.answer(message.delivery, done ? outcome : Released.getInstance());
  }
}

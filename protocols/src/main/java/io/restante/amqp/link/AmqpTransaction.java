package io.restante.amqp.link;

import io.restante.amqp.AmqpMetrics;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.protocol.ErrorConditions;
import io.restante.protocol.lease.ConsumerLeases;
import io.restante.protocol.lease.LeaseOwner;
import io.restante.protocol.resource.AmqpAddresses;
import io.restante.protocol.resource.InboundMessage;
import io.restante.protocol.resource.SendTargets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.qpid.proton.amqp.Binary;

/**
 * Buffers the messages and acknowledgements of one local AMQP transaction. They are only in memory,
 * until the commit runs them as one atomic command. So a crash is a rollback, and the leases
 * expire.
 */
final class AmqpTransaction {
  static final int MAX_MEMBERS = 10_000;

  private static final int MAX_BYTES = 64 << 20;

  /** The least memory that a message counts for, because each has objects beside its bytes. */
  private static final int MIN_MESSAGE_BYTES = 1 << 10;

  private static final SecureRandom RANDOM = new SecureRandom();

  private final PeerConnection peer;
  private final byte[] id = new byte[16];
  private final List<InboundMessage> items = new ArrayList<>();
  private final List<UnsettledDeliveries.Message> settled = new ArrayList<>();
  private long bytes;
  private long firstItem;

  /** The reason why the commit will roll back, or null. */
  private RestanteException failure;

  AmqpTransaction(PeerConnection peer) {
    this.peer = peer;
    RANDOM.nextBytes(id);
  }

  Binary id() {
    return new Binary(id);
  }

  /** Adds a message. Returns its refusal, or null. */
  RestanteException send(RequestDecision<InboundMessage> item, int sent) {
    int size = Math.max(sent, MIN_MESSAGE_BYTES);
    if (item.refusal() != null) {
      fail(item.refusal());
    } else if (isFull() || bytes + size > MAX_BYTES) {
      fail(tooLarge());
    } else if (failure == null && !peer.shared().transactionMemory().take(size)) {
      fail(
          new RestanteException(
              ErrorCode.OVERLOADED,
              "The open transactions on this node have too many bytes. Try again.",
              Duration.ofSeconds(1)));
    } else if (failure == null) {
      firstItem = items.isEmpty() ? peer.now() : firstItem;
      items.add(item.result());
      bytes += size;
    }
    return failure;
  }

  void settle(UnsettledDeliveries.Message message) {
    if (isFull()) {
      fail(tooLarge());
    }
    settled.add(message);
  }

  /** Lets the commit roll back. The first reason counts. */
  void fail(RestanteException reason) {
    if (failure == null) {
      failure = reason;
      dropItems();
    }
  }

  /** Frees the memory of a forgotten transaction. */
  void tick() {
    if (!items.isEmpty() && peer.isOver(ConsumerLeases.STUCK_CONSUMER_TIMEOUT, firstItem)) {
      fail(new RestanteException(ErrorCode.CONFLICT, "The transaction was open for 30 minutes."));
    }
  }

  /**
   * Commits, or rolls back if that is refused.
   *
   * @param then gets null after the commit, UNKNOWN_OUTCOME if it is in doubt, or else the refusal
   */
  void commit(Consumer<RestanteException> then) {
    if (failure == null) {
      attempt(peer.now(), false, then);
    } else {
      rollBack();
      then.accept(failure);
    }
  }

  void rollBack() {
    dropItems();
    settled.forEach(UnsettledDeliveries.Message::rolledBack);
    settled.forEach(UnsettledDeliveries.Message::submit);
  }

  private void attempt(long begun, boolean inDoubt, Consumer<RestanteException> then) {
    List<SendTargets.Acknowledgement> acks =
        settled.stream().flatMap(message -> message.acknowledgement().stream()).toList();
    peer.call(
        () -> peer.shared().targets().commit(peer.caller(), id, acks, items),
        result -> {
          RestanteException refusal = result.refusal();
          boolean unknown =
              inDoubt || (refusal != null && refusal.code() == ErrorCode.UNKNOWN_OUTCOME);
          if (refusal == null) {
            items.forEach(
                item -> peer.shared().metrics().transfer(AmqpMetrics.TransferOutcome.ACCEPTED));
            dropItems();
            settled.forEach(UnsettledDeliveries.Message::committed);
            then.accept(null);
          } else if (items.removeIf(item -> ProducerLink.isLate(item, refusal, peer))) {
            attempt(begun, unknown, then);
          } else if (ErrorConditions.mayPass(refusal)
              && !peer.isOver(AmqpLink.RETRY_TIMEOUT, begun)) {
            peer.later(LeaseOwner.RETRY_DELAY, () -> attempt(begun, unknown, then));
          } else {
            // If it was committed, the nacks are stale and change nothing.
            List<String> addresses =
                items.stream().map(InboundMessage::address).distinct().toList();
            rollBack();
            then.accept(
                unknown && !refusal.code().decided()
                    ? inDoubt()
                    : AmqpAddresses.named(refusal, addresses));
          }
        });
  }

  private boolean isFull() {
    return items.size() + settled.size() >= MAX_MEMBERS;
  }

  private void dropItems() {
    peer.shared().transactionMemory().add(-bytes);
    bytes = 0;
    items.clear();
  }

  private static RestanteException tooLarge() {
    return new RestanteException(
        ErrorCode.RESOURCE_EXHAUSTED,
        "A transaction may send and acknowledge at most 10,000 messages, and send 64 MiB. Commit earlier.");
  }

  private static RestanteException inDoubt() {
    return new RestanteException(
        ErrorCode.UNKNOWN_OUTCOME,
        "The database was lost during the commit, so the transaction may be committed.");
  }
}

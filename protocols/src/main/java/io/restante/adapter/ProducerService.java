package io.restante.adapter;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.access.Caller;
import io.restante.engine.body.AmqpMessage;
import io.restante.engine.command.CommandBus;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.MessageVolume;
import io.restante.engine.selector.PublisherIdentity;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.mailbox.service.EnvelopeCommands;
import io.restante.mailbox.service.PreparedEnvelopes;
import io.restante.platform.time.Deadline;
import io.restante.platform.time.ExpiryClock;
import io.restante.protocol.ErrorConditions;
import io.restante.protocol.lease.LeaseOwner;
import io.restante.protocol.resource.AmqpAddresses;
import io.restante.protocol.resource.InboundMessage;
import io.restante.protocol.resource.SendTargets;
import io.restante.queue.service.QueueCommands;
import io.restante.topic.service.PreparedTopicWrites;
import io.restante.topic.service.TopicCommands;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Serves the JMS producers of applications: validates and encrypts their messages, and stores those
 * that are sent without a transaction.
 */
@ApplicationScoped
class ProducerService {

  /** How long a send is repeated while its outcome is unknown, or the node is overloaded. */
  private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(30);

  /** The stored form has this many bytes more than the message. */
  private static final int FRAMING_BYTES = 4;

  @Inject private ApplicationAccess applications;
  @Inject private DestinationResources resources;
  @Inject private SendTargets targets;
  @Inject private QueueCommands queues;
  @Inject private TopicCommands topics;
  @Inject private EnvelopeCommands envelopes;
  @Inject private CommandBus bus;
  @Inject private DeliveryTraces traces;
  @Inject private ExpiryClock expiryClock;

  /** The commit checks the size again, so an outdated limit only changes the time of the error. */
  private final Cache<Address, Integer> limits =
      Caffeine.newBuilder().maximumSize(10_000).expireAfterWrite(Duration.ofSeconds(10)).build();

  /**
   * One call of {@code send}.
   *
   * @param isTemporary whether the destination is a temporary one, of any provider
   * @param awaitsCommit whether the message is stored only after the call has returned
   */
  record Send(
      Address target,
      boolean isTemporary,
      byte[] message,
      PublisherIdentity publisher,
      boolean awaitsCommit) {}

  /** Returns the command for a message. Takes no lock, and ignores whether there is room. */
  TransactedOperation prepare(Caller caller, Send send) {
    Address target = send.target();
    byte[] message = send.message();
    applications.require(caller, SendTargets.capability(target), target);
    try {
      resources.ensure(caller, target, send.isTemporary());
      int room = requireSize(target, message.length + FRAMING_BYTES);
      AmqpMessage sent = AmqpMessage.readSent(message);
      return command(
          caller, send, room < DeliveryTraces.MAX_CONTEXT_BYTES ? sent : traces.continuedBy(sent));
    } catch (NotFoundException missing) {
      throw AmqpAddresses.named(missing, List.of(AmqpAddresses.of(target)));
    }
  }

  /**
   * Stores a message in a shared batch.
   *
   * @param again prepares it once more if its target was deleted, because a new one may have the
   *     name
   */
  void store(TransactedOperation command, Supplier<TransactedOperation> again) {
    try {
      store(command);
    } catch (ItemRefusal refusal) {
      if (refusal.code() != ErrorCode.NOT_FOUND) {
        throw refusal;
      }
      store(again.get());
    }
  }

  /** The id of the message lets the command run again. */
  private void store(TransactedOperation command) {
    Deadline deadline = Deadline.in(RETRY_TIMEOUT);
    RestanteException doubt = null;
    while (true) {
      RestanteException refusal = BoundedWait.decision(bus.run(command), deadline).refusal();
      if (refusal == null) {
        return;
      }
      doubt = refusal.code() == ErrorCode.UNKNOWN_OUTCOME ? refusal : doubt;
      boolean repeats =
          refusal.code() == ErrorCode.OVERLOADED
              || (doubt != null && ErrorConditions.mayPass(refusal));
      if (!repeats || deadline.isOver() || Thread.currentThread().isInterrupted()) {
        throw doubt == null ? refusal : doubt;
      }
      LockSupport.parkNanos(LeaseOwner.RETRY_DELAY.toNanos());
    }
  }

  boolean couldTake(Address target, MessageVolume sent) {
    return targets.couldTake(target, sent.messages(), sent.bytes());
  }

  /** Returns about the size with which a message counts in the quota of its target. */
  static MessageVolume amountOf(byte[] message) {
    return new MessageVolume(1, message.length + FRAMING_BYTES);
  }

  private TransactedOperation command(Caller caller, Send send, AmqpMessage sent) {
    Address target = send.target();
    InboundMessage item =
        InboundMessage.of(
            target,
            sent,
            expiryClock.read(),
            new InboundMessage.Sender(caller, send.publisher(), targets));
    if (item.message() != null) {
      return TransactedOperation.ofQueue(
          queues.sendAtCommit(caller, item.message(), item.hasDuplicateId()),
          item.message().expiresAt(),
          sent.groupKey() != null
              || item.message().replaceKey() != null
              || sent.lastValueKey() != null);
    }
    if (item.event() != null) {
      return TransactedOperation.of(
          topics.publish(caller, List.of(RequestDecision.of(item.event())), Optional.empty()),
          target,
          publish -> PreparedTopicWrites.of(publish, item.hasDuplicateId()),
          item.event().key() != null);
    }
    // Only the commit can tell whether a send with its own id is a duplicate, which no setting
    // refuses.
    if (send.awaitsCommit() && !item.hasDuplicateId()) {
      envelopes.requireAcceptable(caller, item.envelope());
    }
    return TransactedOperation.of(
            envelopes.submit(caller, null, List.of(RequestDecision.of(item.envelope()))),
            target,
            PreparedEnvelopes::of,
            true)
        .withJmsMessageId(sent.properties().getMessageId());
  }

  /** Returns how many more bytes the target would take. */
  private int requireSize(Address target, int bytes) {
    Integer limit = limits.getIfPresent(target);
    if (limit == null || bytes > limit) {
      limit = targets.largest(target);
      limits.put(target, limit);
    }
    if (bytes > limit) {
      throw new RestanteException(
          ErrorCode.VALIDATION_FAILED,
          "The message has %d bytes, but %s takes at most %d. See its payloadLimitBytes."
              .formatted(bytes, AmqpAddresses.of(target), limit));
    }
    return limit - bytes;
  }
}

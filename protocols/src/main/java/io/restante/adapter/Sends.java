package io.restante.adapter;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.access.Caller;
import io.restante.body.AmqpMessage;
import io.restante.command.CommandBus;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Address;
import io.restante.mailbox.service.EnvelopeCommands;
import io.restante.mailbox.service.MailboxParts;
import io.restante.pipeline.Decision;
import io.restante.protocol.Conditions;
import io.restante.protocol.lease.Holder;
import io.restante.protocol.resource.Addresses;
import io.restante.protocol.resource.Item;
import io.restante.protocol.resource.Targets;
import io.restante.queue.service.QueueCommands;
import io.restante.resource.Amount;
import io.restante.selector.Publisher;
import io.restante.time.Deadline;
import io.restante.topic.service.TopicCommands;
import io.restante.topic.service.TopicParts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Checks and encrypts the messages of applications, and stores those that have no transaction. */
@ApplicationScoped
class Sends {

  /** How long a send is repeated while its outcome is unknown, or the node is overloaded. */
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** The stored form has this many bytes more than the message. */
  private static final int FRAME = 4;

  @Inject private Applications applications;
  @Inject private Resources resources;
  @Inject private Targets targets;
  @Inject private QueueCommands queues;
  @Inject private TopicCommands topics;
  @Inject private EnvelopeCommands envelopes;
  @Inject private CommandBus bus;
  @Inject private Traces traces;
  @Inject private Clock clock;

  /** The commit checks the size again, so an outdated limit only changes the time of the error. */
  private final Cache<Address, Integer> limits =
      Caffeine.newBuilder().maximumSize(10_000).expireAfterWrite(Duration.ofSeconds(10)).build();

  /** Returns the command for a message. Takes no lock, and ignores whether there is room. */
  OneItem prepare(
      Caller caller, Address target, boolean isTemporary, byte[] message, Publisher publisher) {
    applications.require(caller, Targets.capability(target), target);
    try {
      resources.ensure(caller, target, isTemporary);
      int room = requireSize(target, message.length + FRAME);
      AmqpMessage sent = AmqpMessage.read(message);
      return command(
          caller, target, room < Traces.MOST_BYTES ? sent : traces.continuedBy(sent), publisher);
    } catch (NotFoundException missing) {
      throw Addresses.named(missing, List.of(Addresses.of(target)));
    }
  }

  /** Stores a message in a shared batch. Its id lets the command run again. */
  void store(OneItem command) {
    Deadline deadline = Deadline.in(PATIENCE);
    RestanteException doubt = null;
    while (true) {
      RestanteException refusal = Waits.decision(bus.run(command), deadline).refusal();
      if (refusal == null) {
        return;
      }
      doubt = refusal.code() == ErrorCode.UNKNOWN_OUTCOME ? refusal : doubt;
      boolean repeats =
          refusal.code() == ErrorCode.OVERLOADED || (doubt != null && Conditions.mayPass(refusal));
      if (!repeats || deadline.isOver() || Thread.currentThread().isInterrupted()) {
        throw doubt == null ? refusal : doubt;
      }
      LockSupport.parkNanos(Holder.PAUSE.toNanos());
    }
  }

  boolean couldTake(Address target, Amount sent) {
    return targets.couldTake(target, sent.messages(), sent.bytes());
  }

  /** Returns about the size with which a message counts in the quota of its target. */
  static Amount amountOf(byte[] message) {
    return new Amount(1, message.length + FRAME);
  }

  private OneItem command(Caller caller, Address target, AmqpMessage sent, Publisher publisher) {
    Item item =
        Item.of(target, sent, clock.instant(), new Item.Sender(caller, publisher, true, targets));
    if (item.message() != null) {
      return OneItem.ofQueue(
          queues.sendAtCommit(caller, item.message(), item.hasDuplicateId()),
          item.message().expiresAt(),
          sent.groupKey() != null
              || item.message().replaceKey() != null
              || sent.lastValueKey() != null);
    }
    if (item.event() != null) {
      return OneItem.of(
          topics.publish(caller, List.of(Decision.of(item.event())), Optional.empty()),
          target,
          publish -> TopicParts.of(publish, item.hasDuplicateId()),
          item.event().key() != null);
    }
    return OneItem.of(
        envelopes.submit(caller, null, List.of(Decision.of(item.envelope()))),
        target,
        MailboxParts::of,
        true);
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
              .formatted(bytes, Addresses.of(target), limit));
    }
    return limit - bytes;
  }
}

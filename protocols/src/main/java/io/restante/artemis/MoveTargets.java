package io.restante.artemis;

import io.restante.access.Caller;
import io.restante.access.Protection;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.adapter.BoundedWait;
import io.restante.adapter.DestinationResources;
import io.restante.defaults.JmsPolicies;
import io.restante.engine.body.AmqpMessage;
import io.restante.engine.body.InternalAnnotations;
import io.restante.engine.body.MessageBody;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.command.ItemOrder;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Address;
import io.restante.identifier.JmsNames;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.time.Deadline;
import io.restante.protocol.resource.AmqpAddresses;
import io.restante.protocol.resource.InboundMessage;
import io.restante.protocol.resource.TemporaryResources;
import io.restante.queue.MessageOrigin;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueCounters;
import io.restante.queue.QueuePolicy;
import io.restante.queue.QueueState;
import io.restante.queue.service.QueueReader;
import io.restante.queue.service.QueueService;
import io.restante.queue.store.MessageEncryption;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Names, creates and fills the targets of moves. A batch is an ordinary send of the administrator,
 * with its locks. The creation and the audit entry are earlier transactions of their own.
 */
@ApplicationScoped
class MoveTargets {

  private static final Duration STORE_TIMEOUT = Duration.ofSeconds(20);

  @Inject private QueueReader reader;
  @Inject private QueueService queues;
  @Inject private DestinationResources destinations;
  @Inject private ProtectedContent protectedContent;
  @Inject private AuditTrail audit;
  @Inject private TransactionRetry retry;
  @Inject private Clock clock;

  /** Returns the queue that the resource adapter uses in the place of a queue of Artemis. */
  static Optional<QueueAddress> defaultOf(BrokerQueue source) {
    // The rule of the adapter's Place, whose module a server may lack.
    String name = source.name().replaceFirst("^jms[.](queue|topic)[.]", "");
    return source.isSubscription()
        ? Optional.empty()
        : ordinaryQueue(() -> DestinationResources.addressOf(name, false));
  }

  static QueueAddress addressOf(BrokerQueue source, MoveRequest request) {
    QueueAddress named =
        request.to() == null
            ? defaultOf(source)
                .orElseThrow(
                    () ->
                        new ValidationFailedException(
                            "to",
                            "is required for a subscription, and for a name that means no queue in Restante"))
            : ordinaryQueue(() -> AmqpAddresses.parse(request.to(), false))
                .orElseThrow(
                    () ->
                        new ValidationFailedException(
                            "to",
                            "must be the name or address of a queue that is not temporary or internal"));
    if (request.domain() == null || request.domain().equals(named.domain())) {
      return named;
    }
    if (request.to() != null && request.to().contains("domains/")) {
      throw new ValidationFailedException("domain", "must be the domain in the target's address");
    }
    return new QueueAddress(request.domain(), named.queue());
  }

  private static Optional<QueueAddress> ordinaryQueue(Supplier<Address> parser) {
    return RequestDecision.from(parser).result() instanceof QueueAddress queue
            && !TemporaryResources.hasTemporaryName(queue)
            && !queue.queue().equals(JmsNames.DELAYED_EVENTS)
        ? Optional.of(queue)
        : Optional.empty();
  }

  TargetQueue open(Caller caller, BrokerQueue source, QueueAddress address) {
    try {
      return new TargetQueue(caller, source, address, retry.call(() -> reader.state(address)));
    } catch (NotFoundException missing) {
      throw new RestanteException(
          ErrorCode.NOT_FOUND,
          "The domain %s does not exist. Create it first.".formatted(address.domain()));
    }
  }

  /** A target with its limits and counters at the start of a request. */
  final class TargetQueue implements MoveTarget {

    private final Caller caller;
    private final BrokerQueue source;
    private final QueueAddress queue;
    private final QueuePolicy policy;
    private final QueueCounters counters;
    private final Protection protection;

    private TargetQueue(
        Caller caller, BrokerQueue source, QueueAddress queue, Optional<QueueState> state) {
      this.caller = caller;
      this.source = source;
      this.queue = queue;
      this.policy = state.map(QueueState::policy).orElse(JmsPolicies.QUEUE);
      this.protection = state.map(QueueState::protection).orElse(Protection.NONE);
      this.counters = state.map(QueueState::counters).orElse(new QueueCounters(0, 0, 0, 0, 0, 0));
    }

    int limit() {
      return policy.payloadLimitBytes();
    }

    @Override
    public String address() {
      return AmqpAddresses.of(queue);
    }

    @Override
    public Set<String> stored(List<String> ids) {
      return retry.call(() -> reader.takenIds(queue, ids));
    }

    /** With an origin and no replace key, an old message never replaces a newer one. */
    @Override
    public Converted convert(WaitingMessage waiting) {
      AmqpMessage sent = AmqpMessage.readSent(waiting.amqp().apply(limit()));
      OutgoingMessage message =
          InboundMessage.moved(queue, waiting.id(), sent, clock.instant()).toBuilder()
              .origin(new MessageOrigin(waiting.id(), 0))
              .replaceKey(null)
              .build();
      // The send checks the same, but a dry run has no send.
      MessageBody content = MessageEncryption.content(message);
      protectedContent.requireSender(caller, queue, protection, content);
      int bytes = InternalAnnotations.sizeWithout(content.bytes());
      if (bytes > limit()) {
        throw new RestanteException(
            ErrorCode.VALIDATION_FAILED,
            "The message has %d bytes, but the target takes at most %d. Raise its payloadLimitBytes."
                .formatted(bytes, limit()));
      }
      return new Converted(message, bytes);
    }

    @Override
    public boolean hasRoom(long messages, long bytes) {
      return messages <= policy.maxStoredMessages() - counters.storedMessages()
          && bytes <= policy.maxStoredBytes() - counters.storedBytes();
    }

    @Override
    public void begin(int messages) {
      destinations.ensureForApplications(caller, queue);
      AuditEntry entry =
          AuditEntry.of(caller.principalId(), MoveService.ACTION)
              .on(queue)
              .withDetail(
                  "up to %d messages from %s of the broker %s"
                      .formatted(
                          messages, JmsNames.id(source.name()), JmsNames.id(source.broker())));
      retry.run(() -> audit.recordAlone(entry));
    }

    @Override
    public List<? extends RequestDecision<?>> store(List<OutgoingMessage> messages) {
      return BoundedWait.decision(
              queues.enqueue(
                  caller,
                  messages.stream().map(RequestDecision::of).toList(),
                  ItemOrder.of(true, messages, message -> queue.queue()),
                  Optional.empty()),
              Deadline.in(STORE_TIMEOUT))
          .require()
          .outcome();
    }
  }
}

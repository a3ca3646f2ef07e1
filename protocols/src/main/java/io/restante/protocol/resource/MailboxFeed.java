package io.restante.protocol.resource;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.engine.body.AmqpCodec;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.engine.resource.ResourceKind;
import io.restante.identifier.Address;
import io.restante.mailbox.DiscardReason;
import io.restante.mailbox.EnvelopeIdentity;
import io.restante.mailbox.EnvelopePage;
import io.restante.mailbox.MailboxAddress;
import io.restante.mailbox.PendingEnvelope;
import io.restante.mailbox.PullQuery;
import io.restante.mailbox.service.SequenceRange;
import io.restante.platform.change.ChangeTracker;
import io.restante.queue.DeliverySettlement;
import io.restante.queue.Settlement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.qpid.proton.amqp.Binary;
import org.apache.qpid.proton.amqp.Symbol;
import org.apache.qpid.proton.amqp.messaging.AmqpValue;
import org.apache.qpid.proton.amqp.messaging.Data;

/**
 * The pending envelopes of a mailbox. Each link gets each of them once. A release from quarantine
 * puts an envelope below the position, so the feed reads from the start after each change of the
 * mailbox, and leaves out the envelopes that it has sent.
 */
final class MailboxFeed extends CursorFeed {
  /** No identifier has this character. */
  private static final char SEPARATOR = ' ';

  private final MailboxAddress mailbox;
  private final ChangeTracker changes;
  private final SentSequences sent = new SentSequences();

  /** When the last read began. */
  private volatile long readAt;

  MailboxFeed(
      FeedFactory.Services services, ChangeTracker changes, MailboxAddress mailbox, long id) {
    super(services, ResourceKind.MAILBOX.resource(id), 0);
    this.mailbox = mailbox;
    this.changes = changes;
    this.readAt = changes.now();
  }

  @Override
  public Address address() {
    return mailbox;
  }

  @Override
  public Capability capability() {
    return Capability.MAILBOX_RECEIVE;
  }

  @Override
  Page read(Caller caller, long after, int limit, int memory) {
    long id = services.envelopes().requireReceiver(caller, mailbox);
    requireSame(id);
    long began = changes.now();
    boolean restarts = changes.hasChangedSince(ResourceKind.MAILBOX.resource(id).change(), readAt);
    Runnable flush = services.barrier().begin();
    SequenceRange range = services.mail().range(id);
    PullQuery query = new PullQuery(mailbox, sent.skip(restarts ? 0 : after), limit, null);
    EnvelopePage page = services.mail().page(id, query, range);
    flush.run();
    readAt = began;
    if (restarts) {
      restart();
    }
    List<OutboundDelivery> envelopes = new ArrayList<>();
    long bytes = 0;
    for (PendingEnvelope envelope : page.envelopes()) {
      if (bytes >= PAGE_BYTES) {
        return new Page(envelopes, envelope.sequence() - 1, true, range.end(), 0);
      }
      if (!sent.contains(envelope.sequence())) {
        envelopes.add(outgoing(envelope));
        // A damaged envelope comes again after its repair.
        if (envelope.body() != null) {
          sent.add(envelope.sequence());
          bytes += envelope.body().length;
        }
      }
    }
    return new Page(envelopes, page.position(), page.hasMore(), range.end(), 0);
  }

  @Override
  public void rewind(OutboundDelivery message) {
    sent.remove(message.position());
    super.rewind(message);
  }

  @Override
  public CompletionStage<List<? extends RequestDecision<?>>> settle(
      Caller caller, Settlement how, List<DeliverySettlement> deliveries) {
    if (how == Settlement.ACK) {
      return services
          .envelopes()
          .acknowledge(
              caller,
              mailbox,
              deliveries.stream().map(MailboxFeed::identity).toList(),
              false,
              Optional.empty())
          .thenCompose(answer -> withoutEffect(deliveries));
    }
    return CompletableFuture.allOf(
            deliveries.stream()
                .filter(delivery -> delivery.isFinal() && !UNDELIVERABLE.equals(delivery.reason()))
                .map(
                    delivery ->
                        services
                            .envelopes()
                            .discard(
                                caller,
                                mailbox,
                                identity(delivery),
                                DiscardReason.OTHER,
                                Optional.empty())
                            .toCompletableFuture())
                .toArray(CompletableFuture<?>[]::new))
        .thenCompose(all -> withoutEffect(deliveries));
  }

  /** A damaged envelope has no body. */
  private OutboundDelivery outgoing(PendingEnvelope envelope) {
    OutboundDelivery.Builder message =
        new OutboundDelivery.Builder(envelope.messageId(), envelope.acceptedAt())
            .expires(envelope.expiresAt(), services.clock().instant())
            .annotate("kind", envelope.kind().name())
            .annotate("protocol-version", envelope.protocolVersion())
            .annotate("outcome-visible", envelope.outcomeVisible() ? true : null)
            .annotate("damaged", envelope.body() == null ? true : null);
    message.properties().setUserId(new Binary(envelope.sender().getBytes(UTF_8)));
    message.properties().setContentType(Symbol.valueOf(envelope.contentType()));
    Object body =
        envelope.body() == null ? new AmqpValue(null) : new Data(new Binary(envelope.body()));
    return message.build(
        AmqpCodec.encode(message.properties(), body),
        envelope.sender() + SEPARATOR + envelope.messageId(),
        envelope.sequence());
  }

  private static EnvelopeIdentity identity(DeliverySettlement delivery) {
    String token = delivery.token();
    int end = token.indexOf(SEPARATOR);
    return new EnvelopeIdentity(token.substring(0, end), token.substring(end + 1));
  }
}

package io.restante.queue.redrive;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.MessageBody;
import io.restante.engine.command.Command;
import io.restante.engine.deadletter.DeadLetterRouteStore;
import io.restante.engine.pipeline.RequestDecision;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Ids;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.deadletter.DeadLetterCopies;
import io.restante.queue.message.DefaultKey;
import io.restante.queue.message.MessageDetails;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.service.MessageChange;
import io.restante.queue.service.MessageChangeCommands;
import io.restante.queue.service.QueueCommands;
import io.restante.queue.service.RedriveToQueue;
import io.restante.queue.store.MessageEncryption;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.ProducerMessageId;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the commands that redrive dead-letter copies to their source queues, and checks the
 * grants. Only the content of a copy names its source, so it is decrypted before any queue is
 * locked.
 */
@ApplicationScoped
public class RedriveToSourceFactory {
  private static final String QUEUE_PREFIX = "queues/";

  @Inject private AccessControl access;
  @Inject private MessageChangeCommands changes;
  @Inject private QueueCommands sends;
  @Inject private QueueStore queues;
  @Inject private DeadLetterRouteStore routes;
  @Inject private MessageStore messages;
  @Inject private MessageEncryption encryption;

  /** Returns the command for one copy, in the caller's transaction. */
  public Command<MessageDetails> one(Caller caller, MessageChange redrive) {
    QueueEntry queue = requireGrants(caller, redrive.queue());
    ProducerMessageId id =
        new ProducerMessageId(queue.id(), Ids.require("message", redrive.messageId()));
    QueueMessage copy = messages.message(id).orElseThrow(NotFoundException::new);
    copy.requireMovable(redrive.expected());
    if (DeadLetterCopies.moves(copy) == 0) {
      throw conflict(
          "toSource returns only messages that came here by the deadLetterQueue or expiryQueue of another queue, and this message did not. Leave out toSource.");
    }
    RequestDecision<RedriveToSourceCommand.Send> send =
        new Sources(caller, queue).send(copy, redrive.notBefore());
    AuditEntry audit = redrive.audit(caller);
    return new RedriveToSourceCommand<>(
        queue,
        Map.of(copy.sequence(), send),
        locked -> {
          QueueMessage current =
              locked
                  .queue()
                  .find(copy.messageId())
                  .filter(found -> found.key().equals(copy.key()))
                  .orElseThrow(NotFoundException::new);
          QueueMessage moved = locked.move(current, redrive.expected());
          locked
              .work()
              .auditChange(
                  audit.withDetail(
                      MessageChange.describe(moved) + ", to " + send.result().source().queue()));
          return moved.details(null);
        });
  }

  /** Returns the sends of as many of the first copies as fit into a batch. */
  Map<Long, RequestDecision<RedriveToSourceCommand.Send>> prepare(
      Caller caller, QueueEntry queue, List<QueueMessage> copies) {
    Sources sources = new Sources(caller, queue);
    Map<Long, RequestDecision<RedriveToSourceCommand.Send>> prepared = new HashMap<>();
    long bytes = 0;
    for (int i = 0; i < copies.size() && bytes < RedriveToQueueBatch.MAX_BYTES; i++) {
      QueueMessage copy = copies.get(i);
      prepared.put(copy.sequence(), sources.send(copy, null));
      bytes += copy.bytes();
    }
    return prepared;
  }

  /** Requires the grants on the queue that has the copies. */
  QueueEntry requireGrants(Caller caller, QueueAddress address) {
    QueueEntry queue = changes.requireRedriver(caller, address, null);
    access.require(caller, Capability.QUEUE_CONSUME, address);
    return queue;
  }

  private static RestanteException conflict(String text) {
    return new RestanteException(ErrorCode.CONFLICT, text);
  }

  /** The sources of a batch. Each is checked once. */
  private final class Sources {
    private final Caller caller;
    private final QueueEntry queue;
    private final Map<String, RequestDecision<QueueAddress>> checked = new HashMap<>();

    Sources(Caller caller, QueueEntry queue) {
      this.caller = caller;
      this.queue = queue;
    }

    RequestDecision<RedriveToSourceCommand.Send> send(QueueMessage copy, Instant notBefore) {
      return RequestDecision.from(
          () -> {
            MessageBody content =
                encryption.require(copy, messages.bodies(List.of(copy.key())).get(copy.key()));
            QueueAddress source =
                checked
                    .computeIfAbsent(
                        DeadLetterCopies.header(content, DeadLetterCopies.SOURCE),
                        named -> RequestDecision.from(() -> require(named)))
                    .require();
            OutgoingMessage message =
                DeadLetterCopies.returned(copy, content, source).notBefore(notBefore).build();
            return new RedriveToSourceCommand.Send(
                source,
                sends.enqueue(caller, message, DefaultKey.NO_GROUP, content.verifiedSender()));
          });
    }

    private QueueAddress require(String resource) {
      if (resource == null || !resource.startsWith(QUEUE_PREFIX)) {
        throw conflict("The source of the copy is no queue. For an event, replay it in its group.");
      }
      QueueAddress source =
          new QueueAddress(queue.address().domain(), resource.substring(QUEUE_PREFIX.length()));
      access.requireAlso(
          caller, Capability.QUEUE_ENQUEUE, source, "The copy returns in your name.");
      QueueEntry found =
          queues
              .find(source)
              .orElseThrow(() -> RedriveToQueue.refusedBy(source, new NotFoundException()));
      // A forwarded copy names a queue of another domain, and a sender can name any queue.
      if (routes.of(found.resource()).stream()
          .noneMatch(route -> route.target().equals(queue.address().queue()))) {
        throw conflict(
            "The copy names the source %s, which has no route to this queue. Set its deadLetterQueue or expiryQueue first."
                .formatted(source.queue()));
      }
      return source;
    }
  }
}

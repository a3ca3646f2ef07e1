package io.restante.queue.administration;

import io.restante.engine.command.CommandTransaction;
import io.restante.engine.outbox.DeadLetterRedriver;
import io.restante.engine.outbox.DeadLetterReference;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.service.DeadMessageReference;
import io.restante.queue.service.QueueChangeCommand;
import io.restante.queue.store.MessageStore;
import io.restante.queue.store.ProducerMessageId;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/**
 * Redrives a dead letter of a queue after an administrator has moved its reference in the broker.
 */
@ApplicationScoped
class MessageRedriver implements DeadLetterRedriver {
  @Inject private QueueStore store;
  @Inject private MessageStore messages;
  @Inject private CommandTransaction transaction;

  @Override
  public boolean handles(String kind) {
    return kind.equals(DeadMessageReference.KIND);
  }

  @Override
  public boolean redrive(DeadLetterReference reference) {
    if (reference.messageId() == null) {
      throw new IllegalArgumentException("messageId");
    }
    return store.entries(List.of(reference.id())).stream()
        .findFirst()
        .map(queue -> redrive(queue, reference))
        .orElse(false);
  }

  private boolean redrive(QueueEntry entry, DeadLetterReference reference) {
    return transaction.runWithCaller(
        new QueueChangeCommand<>(
            entry,
            queue ->
                queue
                    .find(reference.messageId())
                    .filter(found -> isMeant(found, reference))
                    .map(queue.actions()::redrive)
                    .orElse(false)));
  }

  @Override
  public boolean isCurrent(DeadLetterReference reference) {
    return reference.messageId() != null
        && messages
            .message(new ProducerMessageId(reference.id(), reference.messageId()))
            .filter(found -> isMeant(found, reference))
            .isPresent();
  }

  private static boolean isMeant(QueueMessage message, DeadLetterReference reference) {
    return message.state().isParked() && message.generation() == reference.generation();
  }
}

package io.restante.queue.intake;

import io.restante.engine.body.EncryptedBody;
import io.restante.engine.command.ItemsCommand;
import io.restante.queue.QueuePolicy;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.store.QueueEntry;
import java.util.function.Function;

/**
 * A validated send or acknowledgement that is deferred until the application's transaction commits.
 */
public sealed interface DeferredQueueWrite {
  QueueEntry queue();

  /** Returns the command that does the same under the lock of the queue. */
  ItemsCommand<?> command();

  /**
   * A message.
   *
   * @param terms returns its terms for a policy
   * @param hasChosenId false if its id was generated, so that no other message has it
   */
  record Send(
      QueueEntry queue,
      ItemsCommand<?> command,
      Function<QueuePolicy, MessageTerms> terms,
      EncryptedBody body,
      boolean hasChosenId)
      implements DeferredQueueWrite {}

  /** The acknowledgement of a lease. */
  record Ack(QueueEntry queue, ItemsCommand<?> command, MessageKey message, long fence)
      implements DeferredQueueWrite {}
}

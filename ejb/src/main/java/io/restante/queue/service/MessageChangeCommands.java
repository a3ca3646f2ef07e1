package io.restante.queue.service;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.service.AccessControl;
import io.restante.engine.body.ProtectedContent;
import io.restante.engine.command.Command;
import io.restante.engine.command.ItemsCommand;
import io.restante.error.RestanteException;
import io.restante.error.ValidationFailedException;
import io.restante.identifier.Ids;
import io.restante.queue.QueueAddress;
import io.restante.queue.deadletter.QueueDeadLetterGuard;
import io.restante.queue.message.MessageDetails;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.store.QueueEntry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.function.Function;

/**
 * The factory of the commands by which administrators change and move messages. It checks grants.
 */
@ApplicationScoped
public class MessageChangeCommands {
  @Inject private AccessControl access;
  @Inject private QueueDeadLetterGuard deadLetterGuard;
  @Inject private QueueReader reader;
  @Inject private ProtectedContent protectedContent;
  @Inject private QueueDirectory directory;
  @Inject private QueueCommands sends;

  /** Returns a command that changes a message in its own queue. */
  public ItemsCommand<MessageDetails> change(Caller caller, MessageChange change) {
    QueueEntry queue;
    if (change.action() == MessageChange.Action.REDRIVE) {
      boolean isDelayed = change.notBefore() != null;
      queue =
          requireRedriverOf(
              caller, change.queue(), isDelayed ? directory::requireCurrent : directory::require);
      if (isDelayed) {
        deadLetterGuard.requireForDelay(caller, queue, reader.policy(queue), "A delayed redrive");
      }
    } else {
      access.require(caller, change.action().capability(), change.queue());
      queue = directory.require(change.queue());
    }
    Ids.require("message", change.messageId());
    return new MessageChangeCommand(queue, change, change.audit(caller));
  }

  /** Returns a command that redrives a message to another queue, in the caller's transaction. */
  public Command<MessageDetails> move(Caller caller, MessageChange redrive, QueueAddress to) {
    QueueEntry queue = requireRedriver(caller, redrive.queue(), to);
    Ids.require("message", redrive.messageId());
    AuditEntry audit = redrive.audit(caller);
    return move(
        caller,
        queue,
        directory.require(to),
        move -> {
          QueueMessage message = move.source().require(redrive.messageId());
          move.prepare(List.of(message));
          QueueMessage moved = move.move(message, redrive.expected(), redrive.notBefore());
          move.audit(audit.withDetail(MessageChange.describe(moved) + ", to " + to.queue()));
          return moved.details(null);
        });
  }

  /** Returns a command that locks two queues, for a move in the caller's transaction. */
  public <T> Command<T> move(
      Caller caller, QueueEntry source, QueueEntry target, Function<RedriveToQueue, T> change) {
    return new RedriveToQueue.TwoQueueCommand<>(
        source, target, (copy, sender) -> sends.enqueue(caller, copy, null, sender), change);
  }

  /**
   * Requires the grants for a redrive, and that its queues exist and keep the protection. Returns
   * the source. Looks the queues up without the cache, because jobs and moves read rows before they
   * run a command.
   *
   * @param to null if the messages return to their own queue
   */
  public QueueEntry requireRedriver(Caller caller, QueueAddress queue, QueueAddress to) {
    QueueEntry source = requireRedriverOf(caller, queue, directory::requireCurrent);
    if (queue.equals(to)) {
      throw new ValidationFailedException(
          "to", "must be another queue. Leave it out to redrive to this one");
    }
    if (to != null) {
      access.require(caller, Capability.QUEUE_CONSUME, queue);
      try {
        access.require(caller, Capability.QUEUE_ENQUEUE, to);
        directory.requireCurrent(to).requireProtectionOf(source);
      } catch (RestanteException refusal) {
        throw RedriveToQueue.refusedBy(to, refusal);
      }
    }
    return source;
  }

  private QueueEntry requireRedriverOf(
      Caller caller, QueueAddress queue, Function<QueueAddress, QueueEntry> lookup) {
    access.require(caller, Capability.DEADLETTER_REDRIVE, queue);
    QueueEntry source = lookup.apply(queue);
    protectedContent.requireRedriver(caller, queue, source.protection());
    return source;
  }

  /** Returns true if a caller still has these grants. Audits nothing, because a job repeats it. */
  public boolean mayRedrive(Caller caller, QueueEntry source, QueueAddress to) {
    QueueAddress queue = source.address();
    return access.allows(caller, Capability.DEADLETTER_REDRIVE, queue)
        && protectedContent.mayRedrive(caller, queue, source.protection())
        && (to == null
            || (access.allows(caller, Capability.QUEUE_CONSUME, queue)
                && access.allows(caller, Capability.QUEUE_ENQUEUE, to)));
  }
}

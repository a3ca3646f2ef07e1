package io.restante.queue.commit;

import io.restante.command.Command;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.queue.intake.AtCommit;
import io.restante.queue.intake.IntakeRow;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.MessageMark;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.store.MessageIndex;
import io.restante.queue.store.QueueEntry;
import io.restante.resource.Amount;
import io.restante.resource.Temporary;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The sends and acknowledgements of one transaction in one queue. Either all of them take the lock
 * of the queue, or none does. So they keep their order.
 */
final class QueueWrites {
  private final QueuesAtCommit.Parts parts;
  private final QueueEntry entry;
  private final List<AtCommit.Send> sends = new ArrayList<>();
  private final List<AtCommit.Ack> acks = new ArrayList<>();
  private final List<Command<?>> commands = new ArrayList<>();
  private final List<MessageMark> marks = new ArrayList<>();
  private UsedQueue queue;
  private Amount admitted = Amount.NONE;
  private boolean bypassesLock;
  private boolean lacksGate;
  private boolean ended;

  QueueWrites(QueuesAtCommit.Parts parts, QueueEntry entry) {
    this.parts = parts;
    this.entry = entry;
  }

  void add(AtCommit write, Command<?> locking) {
    if (write instanceof AtCommit.Send send) {
      sends.add(send);
    } else {
      acks.add((AtCommit.Ack) write);
    }
    commands.add(locking);
  }

  /**
   * Inserts the messages into the intake, if they may go there. Otherwise, returns the commands
   * that take the lock. These also report each refusal.
   */
  List<Command<?>> beforeLocks() {
    queue = parts.queues().of(entry);
    bypassesLock = mayBypass() && parts.queues().look(queue).filter(this::bypass).isPresent();
    parts.writes().get(!bypassesLock).increment(commands.size());
    return bypassesLock ? List.of() : commands;
  }

  /** A temporary queue has few messages, and may be deleted before the commit. */
  private boolean mayBypass() {
    return !parts.dispatch().isRestored()
        && !entry.address().queue().startsWith(Temporary.PREFIX)
        && sends.stream().noneMatch(AtCommit.Send::hasChosenId);
  }

  private boolean bypass(Look look) {
    if (!look.isUsable() || (!sends.isEmpty() && !MessageIndex.isInArrivalOrder(look.policy()))) {
      return false;
    }
    lacksGate = look.gateVersion() == null;
    return !lacksGate
        && acks.stream().allMatch(ack -> ack.queue().incarnation().equals(look.incarnation()))
        && (sends.isEmpty() || send(look));
  }

  private boolean send(Look look) {
    Instant now = parts.clock().instant().truncatedTo(ChronoUnit.MILLIS);
    List<IntakeRow> rows = new ArrayList<>();
    Amount amount = Amount.NONE;
    for (AtCommit.Send send : sends) {
      MessageTerms terms = send.terms().apply(look.policy());
      // Only the lock tells which message a send replaces, and how much room it needs.
      if (terms.replacement() != null || !terms.isValid(look.policy(), now)) {
        return false;
      }
      rows.add(
          new IntakeRow(entry.id(), parts.numbers().applyAsLong(now), now, terms, send.body()));
      amount = amount.plus(new Amount(1, terms.bytes()));
    }
    if (!admit(look, amount)) {
      return false;
    }
    if (!parts.intake().insert(rows, look.gateVersion())) {
      queue.forgetLook();
      release();
      return false;
    }
    return true;
  }

  /** A look does not see what consumers have finished since. So a second one may find room. */
  private boolean admit(Look look, Amount amount) {
    return reserve(look, amount)
        || (queue.hasUsedLook()
            && parts.queues().lookAgain(queue).filter(next -> reserve(next, amount)).isPresent());
  }

  /** After a timeout, another thread ends the transaction. */
  private synchronized boolean reserve(Look look, Amount amount) {
    if (ended || !queue.admit(look, amount)) {
      return false;
    }
    admitted = amount;
    return true;
  }

  private synchronized void release() {
    queue.release(admitted);
    admitted = Amount.NONE;
  }

  /**
   * Marks the acknowledged messages, by ascending key.
   *
   * @throws RestanteException STALE_LEASE, LEASE_EXPIRED, or NOT_FOUND if the queue is deleted
   */
  void afterLocks() {
    if (!bypassesLock) {
      return;
    }
    acks.sort(Comparator.comparing(AtCommit.Ack::message, MessageKey.LOCK_ORDER));
    for (AtCommit.Ack ack : acks) {
      MessageMark mark =
          new MessageMark(
              ack.message(), ack.fence(), parts.clock().instant().truncatedTo(ChronoUnit.MILLIS));
      if (!parts.messages().mark(mark)) {
        throw refusalOf(mark);
      }
      marks.add(mark);
    }
  }

  private RestanteException refusalOf(MessageMark mark) {
    parts
        .messages()
        .messages(List.of(mark.message()))
        .forEach(message -> message.requireLeased(mark.fence(), mark.time()));
    return parts.queues().lookAgain(queue).isEmpty()
        ? new NotFoundException()
        : new RestanteException(ErrorCode.STALE_LEASE, "The message does not exist any more.");
  }

  /** If a commit with an unknown outcome has stored rows or marks, timers find them. */
  synchronized void afterCompletion(boolean isCommitted) {
    ended = true;
    if (isCommitted && bypassesLock) {
      parts.queues().committed(queue, new UsedQueue.Work(admitted, marks));
    } else if (admitted.messages() > 0) {
      release();
    } else if (isCommitted && lacksGate) {
      parts.queues().addGate(queue);
    }
  }
}

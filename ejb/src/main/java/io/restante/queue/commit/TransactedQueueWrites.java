package io.restante.queue.commit;

import io.restante.access.service.TemporaryNames;
import io.restante.engine.command.Command;
import io.restante.engine.resource.MessageVolume;
import io.restante.error.ErrorCode;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.platform.time.ClockReading;
import io.restante.queue.QueueAddress;
import io.restante.queue.intake.DeferredQueueWrite;
import io.restante.queue.intake.IntakeRow;
import io.restante.queue.message.AcknowledgementMark;
import io.restante.queue.message.MessageKey;
import io.restante.queue.message.MessageTerms;
import io.restante.queue.store.QueueEntry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Writes the sends and acknowledgements that one transaction has buffered for one queue, at its
 * commit. Either all of them take the lock of the queue, or none does. So they keep their order.
 */
final class TransactedQueueWrites {
  private final QueueWriteBuffer.Dependencies parts;
  private final QueueEntry entry;
  private final List<DeferredQueueWrite.Send> sends = new ArrayList<>();
  private final List<DeferredQueueWrite.Ack> acks = new ArrayList<>();
  private final List<Command<?>> commands = new ArrayList<>();
  private final List<AcknowledgementMark> marks = new ArrayList<>();
  private IntakeTracker queue;
  private MessageVolume admitted = MessageVolume.NONE;
  private boolean bypassesLock;
  private boolean lacksGate;
  private boolean ended;

  TransactedQueueWrites(QueueWriteBuffer.Dependencies parts, QueueEntry entry) {
    this.parts = parts;
    this.entry = entry;
  }

  QueueAddress address() {
    return entry.address();
  }

  void add(DeferredQueueWrite write, Command<?> locking) {
    if (write instanceof DeferredQueueWrite.Send send) {
      sends.add(send);
    } else {
      acks.add((DeferredQueueWrite.Ack) write);
    }
    commands.add(locking);
  }

  /**
   * Inserts the messages into the intake, if they may go there. Otherwise, returns the commands
   * that take the lock. These also report each refusal.
   */
  List<Command<?>> beforeLocks(boolean mustLock) {
    queue = parts.queues().of(entry);
    bypassesLock =
        !mustLock && mayBypass() && parts.queues().snapshot(queue).filter(this::bypass).isPresent();
    parts.writes().get(!bypassesLock).increment(commands.size());
    return bypassesLock ? List.of() : commands;
  }

  /** A temporary queue has few messages, and may be deleted before the commit. */
  private boolean mayBypass() {
    return !parts.dispatch().isRestored()
        && !entry.address().queue().startsWith(TemporaryNames.PREFIX)
        && sends.stream().noneMatch(DeferredQueueWrite.Send::hasChosenId);
  }

  private boolean bypass(QueueStateSnapshot snapshot) {
    if (!snapshot.isUsable() || (!sends.isEmpty() && MessageTerms.requiresKey(snapshot.policy()))) {
      return false;
    }
    ClockReading time = parts.clock().read();
    // Another node would count a time to live or a retention from the time in the row.
    if (!time.agrees()) {
      return false;
    }
    lacksGate = snapshot.gateVersion() == null;
    return !lacksGate
        && acks.stream().allMatch(ack -> ack.queue().incarnation().equals(snapshot.incarnation()))
        && (sends.isEmpty() || send(snapshot, time.now().truncatedTo(ChronoUnit.MILLIS)));
  }

  private boolean send(QueueStateSnapshot snapshot, Instant now) {
    List<IntakeRow> rows = new ArrayList<>();
    MessageVolume amount = MessageVolume.NONE;
    for (DeferredQueueWrite.Send send : sends) {
      MessageTerms terms = send.terms().apply(snapshot.policy());
      // Only the lock tells which message a send replaces, and how much room it needs.
      // And only the lock gives the messages of an ordering key the order of their commits.
      if (terms.replacement() != null
          || terms.orderingKey() != null
          || !terms.isValid(snapshot.policy(), now)) {
        return false;
      }
      rows.add(
          new IntakeRow(entry.id(), parts.numbers().applyAsLong(now), now, terms, send.body()));
      amount = amount.plus(new MessageVolume(1, terms.bytes()));
    }
    if (!admit(snapshot, amount)) {
      return false;
    }
    if (!parts.intake().insert(rows, snapshot.gateVersion())) {
      queue.forgetSnapshot();
      release();
      return false;
    }
    return true;
  }

  /** A snapshot does not see what consumers have finished since. So a second one may find room. */
  private boolean admit(QueueStateSnapshot snapshot, MessageVolume amount) {
    return reserve(snapshot, amount)
        || (queue.hasUsedSnapshot()
            && parts
                .queues()
                .refreshSnapshot(queue)
                .filter(next -> reserve(next, amount))
                .isPresent());
  }

  /** After a timeout, another thread ends the transaction. */
  private synchronized boolean reserve(QueueStateSnapshot snapshot, MessageVolume amount) {
    if (ended || !queue.admit(snapshot, amount)) {
      return false;
    }
    admitted = amount;
    return true;
  }

  private synchronized void release() {
    queue.release(admitted);
    admitted = MessageVolume.NONE;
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
    acks.sort(Comparator.comparing(DeferredQueueWrite.Ack::message, MessageKey.LOCK_ORDER));
    for (DeferredQueueWrite.Ack ack : acks) {
      AcknowledgementMark mark =
          new AcknowledgementMark(
              ack.message(),
              ack.fence(),
              parts.clock().read().now().truncatedTo(ChronoUnit.MILLIS));
      if (!parts.messages().mark(mark)) {
        throw refusalOf(mark);
      }
      marks.add(mark);
    }
  }

  private RestanteException refusalOf(AcknowledgementMark mark) {
    parts
        .messages()
        .messages(List.of(mark.message()))
        .forEach(message -> message.requireLeased(mark.fence(), mark.time()));
    return parts.queues().refreshSnapshot(queue).isEmpty()
        ? new NotFoundException()
        : new RestanteException(ErrorCode.STALE_LEASE, "The message does not exist any more.");
  }

  /** If a commit with an unknown outcome has stored rows or marks, timers find them. */
  synchronized void afterCompletion(boolean isCommitted, CompletableFuture<Void> batchEnd) {
    ended = true;
    if (isCommitted && bypassesLock) {
      parts.queues().committed(queue, new IntakeTracker.FollowUpWork(admitted, marks), batchEnd);
    } else if (admitted.messages() > 0) {
      release();
    } else if (isCommitted && lacksGate) {
      parts.queues().addGate(queue);
    }
  }
}

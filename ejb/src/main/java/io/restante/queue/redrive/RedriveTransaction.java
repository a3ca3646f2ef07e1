package io.restante.queue.redrive;

import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.engine.command.CommandTransaction;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.AfterCommitAction;
import io.restante.queue.MessageState;
import io.restante.queue.QueueAddress;
import io.restante.queue.deadletter.DeadLetterCopies;
import io.restante.queue.message.QueueMessage;
import io.restante.queue.redrive.RedriveJob.Outcome;
import io.restante.queue.service.LockedQueue;
import io.restante.queue.service.MessageChangeCommands;
import io.restante.queue.service.QueueChangeCommand;
import io.restante.queue.store.MessageFilter;
import io.restante.queue.store.MessageListStore;
import io.restante.queue.store.MessagePlaceStore;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jboss.logging.Logger;

/**
 * The transaction of one batch of a redrive job.
 *
 * <p>Order of locks: the counters of the queue and of its targets by ascending id, then the row of
 * the job. Messages, counters and progress are committed together. After a crash, any node repeats
 * the batch that was lost.
 *
 * <p>When a queue begins to refuse a job, or accepts it again, one node logs one line.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class RedriveTransaction {
  // The category is released, so it differs from the name of the class.
  private static final Logger LOG =
      Logger.getLogger("io.restante.queue.administration.RedriveTransaction");
  private static final int MAX_DUE_JOBS = 100;

  /** The messages that a batch with {@code toSource} reads. Each may lock another source. */
  private static final int TO_SOURCE_BATCH_SIZE = 100;

  @Inject private QueueStore queues;
  @Inject private MessagePlaceStore places;
  @Inject private MessageListStore lists;
  @Inject private RedriveStore store;
  @Inject private MessageChangeCommands changes;
  @Inject private RedriveToSourceFactory returns;
  @Inject private AccessControl access;
  @Inject private CommandTransaction commands;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  /** Returns due redrive jobs, read without a lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<RedriveStore.Due> due() {
    return store.due(clock.instant(), MAX_DUE_JOBS);
  }

  /**
   * Runs the next batch, unless the job was deleted, is finished, or is not due.
   *
   * @return whether another batch may run now
   */
  public boolean step(RedriveStore.Due due) {
    return queues.entries(List.of(due.queueId())).stream()
        .findFirst()
        .map(entry -> due.toSource() ? returnCopies(entry, due) : step(entry, due))
        .orElse(false);
  }

  /**
   * Postpones a job whose batch was refused, unless another node has continued or postponed it. It
   * locks only the row of the job, because another transaction may have locked the counters of the
   * queue.
   */
  public void refuse(RedriveStore.Due due, ErrorCode refusal) {
    Instant now = clock.instant();
    Optional<RedriveJob> job = store.lock(due.id()).filter(found -> found.isDue(now));
    job.ifPresent(found -> found.waitFor(refusal));
    if (job.isPresent() && job.get().postpone(now)) {
      String id = job.get().redriveId();
      afterCommit(
          () -> LOG.warnf("The redrive job %s waits. Its queue refuses it: %s.", id, refusal));
    }
  }

  private boolean step(QueueEntry entry, RedriveStore.Due due) {
    Caller caller = new Caller(due.principalId());
    QueueAddress to =
        due.to() == null ? null : new QueueAddress(entry.address().domain(), due.to());
    requireGrants(caller, entry, to);
    Optional<QueueEntry> target = Optional.ofNullable(to).flatMap(queues::find);
    if (target.isPresent()) {
      return commands.runWithCaller(
          changes.move(
              caller,
              entry,
              target.get(),
              move ->
                  step(
                      entry,
                      due,
                      move.source().now(),
                      next -> {
                        move.prepare(next);
                        return new RedriveToQueueBatch(
                            read -> move.move(read, read.version(), null),
                            move.source().actions()::isOverdue,
                            () -> requireGrants(caller, entry, to));
                      })));
    }
    // If the target was deleted, the job skips its messages.
    return commands.runWithCaller(
        new QueueChangeCommand<>(
            entry,
            queue ->
                step(
                    entry,
                    due,
                    queue.now(),
                    next ->
                        read ->
                            to == null
                                ? redrive(queue, read)
                                : Outcome.refused(ErrorCode.NOT_FOUND))));
  }

  private boolean returnCopies(QueueEntry entry, RedriveStore.Due due) {
    Caller caller = new Caller(due.principalId());
    requireGrants(caller, entry, null);
    if (!access.allows(caller, Capability.QUEUE_CONSUME, entry.address())) {
      throw lostGrant();
    }
    List<QueueMessage> copies =
        store.peek(due.id()).stream()
            .flatMap(
                job ->
                    next(entry.id(), job).messages().stream()
                        .filter(job.options().filter()::accepts)
                        .limit(job.allowed()))
            .toList();
    return commands.runWithCaller(
        new RedriveToSourceCommand<>(
            entry,
            returns.prepare(caller, entry, copies),
            locked -> step(entry, due, locked.queue().now(), next -> returnBatch(locked))));
  }

  /**
   * A batch ends before a copy that it has not prepared. Another node may have advanced the job.
   */
  private static Function<QueueMessage, Outcome> returnBatch(RedriveToSourceCommand.Locked locked) {
    RedriveToQueueBatch batch =
        new RedriveToQueueBatch(
            copy -> locked.move(copy, locked.queue().track(copy).version()),
            copy -> false,
            () -> {});
    return copy -> locked.sends().containsKey(copy.sequence()) ? batch.apply(copy) : Outcome.LATER;
  }

  private static Outcome redrive(LockedQueue queue, QueueMessage read) {
    return queue.actions().redrive(read) ? Outcome.REDRIVEN : Outcome.EXPIRED;
  }

  private void requireGrants(Caller caller, QueueEntry source, QueueAddress to) {
    if (!changes.mayRedrive(caller, source, to)) {
      throw lostGrant();
    }
  }

  private static RestanteException lostGrant() {
    return new RestanteException(ErrorCode.FORBIDDEN, "The principal of the job has lost a grant.");
  }

  /** Returns the function that redrives each message of a batch. */
  private interface Redrive {
    Function<QueueMessage, Outcome> prepare(List<QueueMessage> batch);
  }

  private boolean step(QueueEntry entry, RedriveStore.Due due, Instant now, Redrive redrive) {
    RedriveJob job = store.lock(due.id()).filter(found -> found.isDue(now)).orElse(null);
    if (job == null) {
      return false;
    }
    if (job.resume()) {
      afterCommit(() -> LOG.infof("The redrive job %s continues.", job.redriveId()));
    }
    MessageListStore.SearchResult next = next(entry.id(), job);
    job.redrive(next, redrive.prepare(next.messages()), now);
    if (job.isFinished()) {
      audit.record(
          AuditEntry.of(job.principalId(), "dead-letters.redrive.end")
              .on(entry.address())
              .withDetail(job.summary()));
    }
    return job.isDue(now);
  }

  private MessageListStore.SearchResult next(long queueId, RedriveJob job) {
    if (job.options().toSource()) {
      MessageListStore.SearchResult all =
          lists.unfinishedUpTo(queueId, job.doneParked(), job.lastParked(), TO_SOURCE_BATCH_SIZE);
      return new MessageListStore.SearchResult(
          all.messages().stream().filter(message -> DeadLetterCopies.moves(message) > 0).toList(),
          all.end(),
          all.complete());
    }
    if (job.isAtPending()) {
      return lists.search(
          queueId,
          MessageFilter.of(MessageState.PENDING_DEAD_LETTER),
          job.donePending(),
          RedriveJob.BATCH_SIZE);
    }
    List<QueueMessage> dead =
        places.deadLetters(queueId, job.doneParked(), job.lastParked(), RedriveJob.BATCH_SIZE);
    return dead.size() < RedriveJob.BATCH_SIZE
        ? new MessageListStore.SearchResult(dead, job.lastParked(), true)
        : new MessageListStore.SearchResult(dead, dead.get(dead.size() - 1).place(), false);
  }

  private void afterCommit(Runnable then) {
    transaction.registerInterposedSynchronization(new AfterCommitAction(then));
  }
}

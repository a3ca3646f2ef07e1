package io.restante.queue.administration;

import io.restante.audit.AuditEntry;
import io.restante.audit.AuditTrail;
import io.restante.command.CommandTransaction;
import io.restante.database.AfterCommit;
import io.restante.error.ErrorCode;
import io.restante.queue.service.LockedQueue;
import io.restante.queue.service.QueueChange;
import io.restante.queue.store.PlaceStore;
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
import org.jboss.logging.Logger;

/**
 * The transaction of one batch of a redrive job.
 *
 * <p>Order of locks: the counters of the queue, then the row of the job. Messages, counters and
 * progress are committed together. After a crash, any node repeats the batch that was lost.
 *
 * <p>When a queue begins to refuse a job, or accepts it again, one node logs one line.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class RedriveTransaction {
  private static final Logger LOG = Logger.getLogger(RedriveTransaction.class);
  private static final int JOBS = 100;

  @Inject private QueueStore queues;
  @Inject private PlaceStore places;
  @Inject private RedriveStore store;
  @Inject private CommandTransaction commands;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  /** Returns due redrive jobs, read without a lock. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<RedriveStore.Due> due() {
    return store.due(clock.instant(), JOBS);
  }

  /**
   * Runs the next batch, unless the job was deleted, is finished, or is not due.
   *
   * @return whether another batch may run now
   */
  public boolean step(RedriveStore.Due due) {
    return queues.entries(List.of(due.queueId())).stream()
        .findFirst()
        .map(entry -> step(entry, due.id()))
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
    if (job.isPresent() && job.get().postpone(now)) {
      String id = job.get().redriveId();
      afterCommit(
          () -> LOG.warnf("The redrive job %s waits. Its queue refuses it: %s.", id, refusal));
    }
  }

  private boolean step(QueueEntry entry, long id) {
    return commands.runWithCaller(new QueueChange<>(entry, queue -> step(entry, queue, id)));
  }

  private boolean step(QueueEntry entry, LockedQueue queue, long id) {
    Optional<RedriveJob> due = store.lock(id).filter(found -> found.isDue(queue.now()));
    if (due.isEmpty()) {
      return false;
    }
    RedriveJob job = due.get();
    if (job.resume()) {
      afterCommit(() -> LOG.infof("The redrive job %s continues.", job.redriveId()));
    }
    job.redrive(
        places.deadLetters(entry.id(), job.doneParked(), job.lastParked(), RedriveJob.BATCH),
        queue);
    if (job.isFinished()) {
      audit.record(
          AuditEntry.of(job.principalId(), "dead-letters.redrive.end")
              .on(entry.address())
              .withDetail(
                  job.redriveId() + ": redriven " + job.redriven() + ", skipped " + job.skipped()));
    }
    return job.isDue(queue.now());
  }

  private void afterCommit(Runnable then) {
    transaction.registerInterposedSynchronization(new AfterCommit(then));
  }
}

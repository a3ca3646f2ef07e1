package io.restante.queue.redrive;

import com.github.f4b6a3.uuid.UuidCreator;
import io.restante.access.Caller;
import io.restante.access.Capability;
import io.restante.access.audit.AuditEntry;
import io.restante.access.audit.AuditTrail;
import io.restante.access.service.AccessControl;
import io.restante.error.NotFoundException;
import io.restante.error.RestanteException;
import io.restante.identifier.Identifiers;
import io.restante.platform.database.AfterCommitAction;
import io.restante.platform.precondition.Precondition;
import io.restante.platform.precondition.SettingsTag;
import io.restante.queue.OnExpiry;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueueState;
import io.restante.queue.service.MessageChangeCommands;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import jakarta.annotation.Resource;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.time.Clock;
import java.util.List;

/**
 * The operations of administrators on redrive jobs. {@link RedriveTransaction} does the work in the
 * background.
 */
@Stateless
public class RedriveJobs {
  private static final int MAX_LISTED_JOBS = 100;

  @Inject private QueueStore queues;
  @Inject private RedriveStore store;
  @Inject private RedriveRunner runner;
  @Inject private AccessControl access;
  @Inject private MessageChangeCommands commands;
  @Inject private RedriveToSourceFactory returns;
  @Inject private AuditTrail audit;
  @Inject private Clock clock;

  @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
  private TransactionSynchronizationRegistry transaction;

  /**
   * The effect that a redrive job would have now.
   *
   * @param through a place behind the counted messages
   * @param etag the tag of the queue
   */
  public record Preview(long redriven, long skipped, long through, String etag) {}

  /**
   * The preview that the caller of a job has seen.
   *
   * @param through its place, or null to take all present dead letters
   */
  public record SeenPreview(Long through, Precondition precondition) {}

  /** Returns what a redrive job would do. Changes and locks nothing. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public Preview preview(Caller caller, QueueAddress queue, RedriveOptions options) {
    QueueEntry entry = requireRedriver(caller, queue, options);
    QueueState state = queues.read(entry).orElseThrow(NotFoundException::new);
    // This read comes first, so that the place covers no message that is not counted.
    long through = store.lastParked(entry.id());
    RedriveStore.Count count =
        store.count(entry.id(), options, searchesPending(entry, options), clock.instant());
    boolean takesExpired = options.toSource() || state.policy().onExpiry() == OnExpiry.PARK;
    long skipped = takesExpired ? 0 : count.skipped();
    long redriven = Math.min(count.redriven() + count.skipped() - skipped, options.max());
    return new Preview(redriven, skipped, through, SettingsTag.of(state));
  }

  /**
   * Starts a redrive job. It begins at once, and runs on any node until it is finished.
   *
   * @throws RestanteException RECOVERY_REQUIRED if the counters of the queue are inconsistent. If
   *     they become inconsistent later, the job waits for the repair
   */
  public RedriveProgress begin(
      Caller caller, QueueAddress queue, RedriveOptions options, SeenPreview seen) {
    QueueEntry entry = requireRedriver(caller, queue, options);
    // The job has the id of this queue, so it cannot reach a successor.
    seen.precondition().require("queue", () -> queues.read(entry).map(SettingsTag::of));
    queues.requireConsistent(entry);
    long lastParked = store.lastParked(entry.id());
    RedriveJob job =
        new RedriveJob(
            UuidCreator.getTimeOrderedEpoch().toString(),
            caller.principalId(),
            entry,
            options,
            seen.through() == null ? lastParked : Math.min(seen.through(), lastParked),
            clock.instant());
    if (!searchesPending(entry, options)) {
      job.skipPending();
    }
    store.add(job);
    audit.record(
        AuditEntry.of(caller.principalId(), "dead-letters.redrive")
            .on(queue)
            .withDetail(
                job.redriveId()
                    + ": max "
                    + options.max()
                    + (options.toSource() ? ", to their sources" : "")
                    + (options.to() == null ? "" : ", to " + options.to())));
    transaction.registerInterposedSynchronization(new AfterCommitAction(runner::startSoon));
    return job.progress();
  }

  /** Returns the progress of a redrive job. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public RedriveProgress get(Caller caller, QueueAddress queue, String redriveId) {
    requireReader(caller, queue);
    Identifiers.require("redrive", redriveId);
    return queues
        .find(queue)
        .flatMap(entry -> store.find(entry.id(), redriveId))
        .map(RedriveJob::progress)
        .orElseThrow(NotFoundException::new);
  }

  /** Returns the newest 100 jobs of a queue, newest first. */
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public List<RedriveProgress> list(Caller caller, QueueAddress queue) {
    requireReader(caller, queue);
    long queueId = queues.find(queue).orElseThrow(NotFoundException::new).id();
    return store.newest(queueId, MAX_LISTED_JOBS).stream().map(RedriveJob::progress).toList();
  }

  /**
   * Stops a job, unless it has ended. Locks only the row of the job, so it waits for a running
   * batch. The stop and its audit record are one commit.
   */
  public void stop(Caller caller, QueueAddress queue, String redriveId) {
    access.require(caller, Capability.DEADLETTER_REDRIVE, queue);
    Identifiers.require("redrive", redriveId);
    RedriveJob job =
        queues
            .find(queue)
            .flatMap(entry -> store.lock(entry.id(), redriveId))
            .orElseThrow(NotFoundException::new);
    if (job.stop(clock.instant())) {
      audit.record(
          AuditEntry.of(caller.principalId(), "dead-letters.redrive.stop")
              .on(queue)
              .withDetail(job.summary()));
    }
  }

  /** The search reads the whole backlog, so it is left out if it would find nothing. */
  private boolean searchesPending(QueueEntry queue, RedriveOptions options) {
    return options.includePending() && queues.counters(queue.id()).mayHavePendingDeadLetters();
  }

  private QueueEntry requireRedriver(Caller caller, QueueAddress queue, RedriveOptions options) {
    return options.toSource()
        ? returns.requireGrants(caller, queue)
        : commands.requireRedriver(caller, queue, options.target(queue));
  }

  private void requireReader(Caller caller, QueueAddress queue) {
    access.requireAny(
        caller, List.of(Capability.DEADLETTER_READ, Capability.DEADLETTER_REDRIVE), queue);
  }
}

package io.restante.queue.commit;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.restante.engine.command.CommandBus;
import io.restante.engine.notification.ArrivalNotifier;
import io.restante.engine.resource.MessageVolume;
import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.time.Ticker;
import io.restante.queue.intake.IntakeStore;
import io.restante.queue.message.QueueCounterRow;
import io.restante.queue.service.QueueChangeCommand;
import io.restante.queue.store.QueueEntry;
import io.restante.queue.store.QueueStore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jboss.logging.Logger;

/**
 * Schedules the work that remains after a commit has bypassed the lock of a queue. A shared batch
 * finishes the acknowledged messages, and moves the sent ones from the staging table (the intake)
 * into the queue. Keeps one {@link IntakeTracker} for each queue that applications use on this
 * node. No method waits for a batch.
 */
@ApplicationScoped
class IntakeCoordinator {
  private static final Logger LOG = Logger.getLogger("io.restante.queue.commit.UsedQueues");

  /** Only the receive of a consumer that has left meanwhile takes so long. */
  private static final Duration MAX_WAIT_FOR_RECEIVE = Duration.ofMillis(10);

  /** Acknowledgements that no consumer waits for leave the worker to the sends of their commit. */
  private static final Duration MIN_DELAY_OF_MARKS = Duration.ofMillis(10);

  @Inject private QueueStore queues;
  @Inject private IntakeStore intake;
  @Inject private CommandBus bus;
  @Inject private ArrivalNotifier arrivals;
  @Inject private Ticker ticker;

  private final Cache<Long, IntakeTracker> used =
      Caffeine.newBuilder().maximumSize(100_000).expireAfterAccess(Duration.ofMinutes(5)).build();

  IntakeTracker of(QueueEntry queue) {
    return used.get(queue.id(), id -> new IntakeTracker(queue));
  }

  Collection<IntakeTracker> all() {
    return used.asMap().values();
  }

  /** Returns a snapshot of the last second, or nothing if the queue is deleted. */
  Optional<QueueStateSnapshot> snapshot(IntakeTracker queue) {
    return queue.snapshot(ticker.nanos()).or(() -> refreshSnapshot(queue));
  }

  /** Reads the gate first, so that its version is outdated if the policy is newer. */
  Optional<QueueStateSnapshot> refreshSnapshot(IntakeTracker queue) {
    long now = ticker.nanos();
    long id = queue.entry().id();
    Optional<IntakeStore.Gate> gate = intake.gate(id);
    return queues.readSnapshot(id).map(read -> queue.cacheSnapshot(snapshot(read, gate), now));
  }

  private static QueueStateSnapshot snapshot(
      QueueStore.Locked read, Optional<IntakeStore.Gate> gate) {
    QueueCounterRow counters = read.counters();
    MessageVolume reserved = counters.reservations().all();
    MessageVolume stored =
        new MessageVolume(
            counters.counters().storedMessages() + reserved.messages(),
            counters.storedBytes() + reserved.bytes());
    return new QueueStateSnapshot(
        !counters.isInconsistent(),
        gate.filter(found -> counters.hasGate()).map(IntakeStore.Gate::version).orElse(null),
        read.queue().incarnation(),
        read.queue().policy(),
        stored.plus(gate.map(IntakeStore.Gate::waiting).orElse(MessageVolume.NONE)));
  }

  /** Lets a batch give the queue its gate. If that fails, the next transaction asks again. */
  void addGate(IntakeTracker queue) {
    var unused =
        bus.run(new QueueChangeCommand<>(queue.entry(), locked -> locked.admission().addGate()))
            .whenComplete((answer, failure) -> queue.forgetSnapshot());
  }

  /**
   * Adds the work of a commit. In a busy queue it waits for more, unless a consumer waits for it.
   *
   * @param batchEnd until then, only a consumer that an acknowledgement may unblock counts
   */
  void committed(
      IntakeTracker queue, IntakeTracker.FollowUpWork work, CompletableFuture<Void> batchEnd) {
    queue.add(work);
    ResourceId resource = queue.entry().resource();
    if (!work.marks().isEmpty() && arrivals.isBlocked(resource)) {
      followUp(queue);
    }
    boolean hasSent = work.sent().messages() > 0;
    if (hasSent && batchEnd.isDone() && followUpWithReceive(queue)) {
      return;
    }
    var unused =
        batchEnd.thenRun(
            () -> {
              if (hasSent ? arrivals.isAwaited(resource) : arrivals.isBlocked(resource)) {
                followUp(queue);
              }
            });
    schedule(queue, hasSent ? Duration.ZERO : MIN_DELAY_OF_MARKS);
  }

  /** Starts a follow-up, if the queue has work for one. */
  void followUp(IntakeTracker queue) {
    queue.begin(ticker.nanos()).ifPresent(work -> run(queue, work));
  }

  /**
   * Notifies an idle consumer of this node, and lets the follow-up join its receive. So one
   * transaction moves a message into the queue and leases it. Returns false without such a
   * consumer.
   */
  private boolean followUpWithReceive(IntakeTracker queue) {
    ResourceId resource = queue.entry().resource();
    Optional<ArrivalNotifier.Waiter> consumer = arrivals.drainedWaiter(resource);
    consumer.ifPresent(
        waiter -> {
          bus.withNextCommand(resource, MAX_WAIT_FOR_RECEIVE, () -> followUp(queue));
          waiter.complete();
        });
    return consumer.isPresent();
  }

  private void schedule(IntakeTracker queue, Duration minDelay) {
    queue
        .schedule(ticker.nanos())
        .map(delay -> delay.compareTo(minDelay) < 0 ? minDelay : delay)
        .ifPresent(
            delay -> bus.withNextCommand(queue.entry().resource(), delay, () -> followUp(queue)));
  }

  private void run(IntakeTracker queue, IntakeTracker.FollowUpWork work) {
    var unused =
        bus.run(new PostCommitCommand(queue.entry(), work.marks(), true))
            .whenComplete(
                (answer, failure) -> {
                  if (failure != null || answer.outcome()) {
                    queue.forgetSnapshot();
                  }
                  queue.end(work, failure != null && mayPass(queue, failure.getCause()));
                  if (failure == null) {
                    schedule(queue, Duration.ZERO);
                  }
                });
  }

  /** After a repair, timers find the work. A deleted queue needs none. */
  private static boolean mayPass(IntakeTracker queue, Throwable failure) {
    LOG.debugf("A batch has not followed the commits in %s: %s", queue.entry().address(), failure);
    return !(failure instanceof RestanteException refusal)
        || (refusal.code() != ErrorCode.NOT_FOUND && refusal.code() != ErrorCode.RECOVERY_REQUIRED);
  }
}

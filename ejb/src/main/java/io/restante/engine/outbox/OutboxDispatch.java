package io.restante.engine.outbox;

import io.restante.platform.config.DedicatedExecutor;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.job.CoalescingTask;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Publishes due events. It claims a batch in one transaction, and sends it to Artemis without
 * holding a lock. A node has only one such run at a time.
 *
 * <p>After a crash between the two steps, the reconciler takes the events back. While the broker
 * cannot be reached or the dispatch is paused, nothing is claimed, and no attempt is counted.
 */
@ApplicationScoped
public class OutboxDispatch {
  @Inject private OutboxService events;
  @Inject private FailedAttemptBuffer unwritten;
  @Inject private ArtemisBroker broker;
  @Inject private DispatchGate gate;
  @Inject private TransactionRetry retry;
  @Inject @DedicatedExecutor private ManagedExecutorService executor;

  private final AtomicInteger endedAttempts = new AtomicInteger();
  private CoalescingTask runs;

  @PostConstruct
  void start() {
    runs = new CoalescingTask("Publishing outbox events", executor, this::run);
  }

  /** Starts a run on another thread. If a run is active, another one follows. */
  public void publishSoon() {
    runs.request();
  }

  /** Starts a run when the limit of published events has room for another batch. */
  void attemptsEnded(int attempts) {
    if (endedAttempts.addAndGet(attempts) >= BoundedSweep.BATCH_SIZE) {
      endedAttempts.set(0);
      publishSoon();
    }
  }

  /** Returns true if events were due. */
  private boolean run() {
    boolean hasFound = false;
    int largest = BoundedSweep.BATCH_SIZE;
    while (largest == BoundedSweep.BATCH_SIZE && gate.isRunning()) {
      unwritten.write();
      largest = publishEachClass();
      hasFound |= largest > 0;
    }
    return hasFound;
  }

  /** Publishes one batch of each due class. Returns the size of the largest batch. */
  private int publishEachClass() {
    Map<OutboxEventClass, Instant> due = events.due();
    if (due.isEmpty()) {
      return 0;
    }
    int largest = 0;
    try (OutboxPublisher publisher = broker.open()) {
      for (Map.Entry<OutboxEventClass, Instant> first : due.entrySet()) {
        if (gate.isRunning()) {
          largest = Math.max(largest, publish(publisher, first.getKey(), first.getValue()));
        }
      }
    }
    return largest;
  }

  private int publish(OutboxPublisher publisher, OutboxEventClass due, Instant first) {
    OutboxService.Claim claim = retry.call(() -> events.claim(due, first, BoundedSweep.BATCH_SIZE));
    if (!claim.events().isEmpty()) {
      Set<Long> published = publisher.publish(claim.events());
      List<AttemptResult> results = new ArrayList<>();
      for (DueOutboxEvent event : claim.events()) {
        if (!published.contains(event.id())) {
          results.add(AttemptResult.returned(event.id()));
        } else if (due == OutboxEventClass.DEAD_LETTER) {
          results.add(AttemptResult.done(event.id()));
        }
      }
      if (!results.isEmpty()) {
        retry.run(() -> events.finish(results));
      }
    }
    return claim.found();
  }
}

package io.restante.engine.outbox;

import io.restante.platform.config.DedicatedExecutor;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.database.FailureLog;
import io.restante.platform.dispatch.DispatchGate;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Publishes due events. It claims them in one transaction, sends them to Artemis without holding a
 * lock, and marks them in another transaction. A node has only one such run at a time.
 *
 * <p>After a crash, claimed events wait until their claim expires after 30 seconds. Events that
 * were already sent are published twice, and the second message has no effect. While the broker
 * cannot be reached or the dispatch is paused, nothing is claimed, and no attempt is counted.
 */
@ApplicationScoped
public class OutboxDispatch {
  /** The greatest number of batches of one type in a run. */
  private static final int MAX_BATCHES = 20;

  @Inject private OutboxService events;
  @Inject private FailedAttemptBuffer unwritten;
  @Inject private ArtemisBroker broker;
  @Inject private DispatchGate gate;
  @Inject @DedicatedExecutor private ManagedExecutorService executor;

  /** The number of requested runs. It is 0 if no run is active. */
  private final AtomicInteger requests = new AtomicInteger();

  /** Starts a run on another thread. If a run is active, another one follows. */
  public void publishSoon() {
    if (requests.getAndIncrement() == 0) {
      try {
        executor.execute(this::runAll);
      } catch (RejectedExecutionException stopping) {
        requests.set(0);
      }
    }
  }

  private void runAll() {
    int seen;
    do {
      seen = requests.get();
      try {
        run();
      } catch (RuntimeException failure) {
        FailureLog.failed("Publishing outbox events", failure);
      }
    } while (!requests.compareAndSet(seen, 0));
  }

  private void run() {
    if (!gate.isRunning()) {
      return;
    }
    unwritten.write();
    BoundedSweep.run(this::publishEachType, MAX_BATCHES);
  }

  /**
   * Publishes one batch of each due type, so that a backlog of one type does not delay the others.
   * Returns the size of the largest batch.
   */
  private int publishEachType(int limit) {
    List<EventType> due = events.due();
    if (due.isEmpty()) {
      return 0;
    }
    int largest = 0;
    try (OutboxPublisher publisher = broker.open()) {
      for (EventType type : due) {
        largest = Math.max(largest, publish(publisher, type, limit));
      }
    }
    return largest;
  }

  private int publish(OutboxPublisher publisher, EventType type, int limit) {
    List<DueOutboxEvent> claimed = gate.isRunning() ? events.claim(type, limit) : List.of();
    if (!claimed.isEmpty()) {
      Set<Long> published = publisher.publish(claimed);
      List<Long> refused = new ArrayList<>(claimed.stream().map(DueOutboxEvent::id).toList());
      refused.removeAll(published);
      events.published(type, published, refused);
    }
    return claimed.size();
  }
}

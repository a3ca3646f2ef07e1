package io.restante.engine.pipeline;

import io.restante.platform.time.Deadline;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Detects pipeline workers of this node that are stuck in their transaction. */
@ApplicationScoped
public class RunningBatches {

  /** A batch takes milliseconds, and the database ends a wait for a row lock after 5 s. */
  private static final Duration STUCK_TIMEOUT = Duration.ofSeconds(7);

  private final Map<Thread, Deadline> workers = new ConcurrentHashMap<>();

  /** Returns true if a worker waits for the database, so that its requests get no answer. */
  public boolean isAnyStuck() {
    return workers.values().stream().anyMatch(Deadline::isOver);
  }

  /** Leaves out the runs that wait for locks, because they do not occupy a worker. */
  <Q, R> BatchTransaction<Q, R> observe(BatchTransaction<Q, R> transaction) {
    return (requests, attempt) -> {
      if (!attempt.waitsForLocks()) {
        workers.put(Thread.currentThread(), Deadline.in(STUCK_TIMEOUT));
      }
      try {
        return transaction.run(requests, attempt);
      } finally {
        workers.remove(Thread.currentThread());
      }
    };
  }
}

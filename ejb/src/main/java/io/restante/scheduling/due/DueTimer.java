package io.restante.scheduling.due;

import io.restante.platform.job.NamedThreads;
import io.restante.platform.job.RetrySignals;
import io.restante.platform.time.Deadline;
import io.restante.platform.time.ShutdownTimeout;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.DependsOn;
import jakarta.ejb.Singleton;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.HashMap;
import java.util.Map;

/**
 * Runs a {@link DueLoop} for schedules and one for sagas, on every node. There is no leader. The
 * loops have their own threads, because EJB timers follow the system's clock, which may be set back
 * (ADR 35).
 */
@Singleton
@DependsOn("CommandWorkers")
@TransactionManagement(TransactionManagementType.BEAN)
public class DueTimer {

  private final Map<DueLoop, Thread> loops = new HashMap<>();

  @Inject @Any private Instance<DueWork> kinds;
  @Inject private DueLoopContext node;
  @Inject private RetrySignals retries;
  @Resource private ManagedThreadFactory threads;

  public void start() {
    for (DueWork work : kinds) {
      DueLoop loop = new DueLoop(work, node);
      Thread thread = NamedThreads.of(threads, "due-" + work.kind().label()).newThread(loop);
      retries.listen(loop::retry);
      loops.put(loop, thread);
      thread.start();
    }
  }

  @PreDestroy
  void stop() {
    loops.keySet().forEach(DueLoop::stop);
    Deadline deadline = ShutdownTimeout.DUE_WORK.fromNow();
    try {
      for (Thread thread : loops.values()) {
        thread.join(deadline.millis());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}

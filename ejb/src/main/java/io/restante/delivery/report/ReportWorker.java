package io.restante.delivery.report;

import io.restante.engine.outbox.AttemptResult;
import io.restante.engine.outbox.DueOutboxEvent;
import io.restante.engine.outbox.FailedAttemptBuffer;
import io.restante.engine.outbox.ReportHandler;
import io.restante.platform.database.BoundedSweep;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.job.CoalescingTask;
import io.restante.platform.job.NamedThreads;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Delivers reports on a thread of its own, so that a slow queue occupies no session of the consumer
 * of acknowledgements. Small batches that arrive meanwhile are joined. If the node stops, the
 * events in the buffer are published again after two minutes.
 */
@ApplicationScoped
class ReportWorker implements ReportHandler {
  /** This is twice the number of events that may be published at a time. */
  private static final int MAX_BUFFERED = 10_000;

  private static final Duration OVERFLOW_PAUSE = Duration.ofSeconds(1);

  private final BlockingQueue<DueOutboxEvent> buffer = new ArrayBlockingQueue<>(MAX_BUFFERED);

  @Inject private ReportDelivery delivery;
  @Inject private FailedAttemptBuffer failures;
  @Resource private ManagedThreadFactory threadFactory;

  private ExecutorService thread;
  private CoalescingTask runs;

  @PostConstruct
  void start() {
    thread = Executors.newSingleThreadExecutor(NamedThreads.of(threadFactory, "reports"));
    runs = new CoalescingTask("Delivering reports", thread, this::run);
  }

  @PreDestroy
  void stop() {
    buffer.clear();
    thread.shutdown();
  }

  @Override
  public void accept(List<DueOutboxEvent> events) {
    for (DueOutboxEvent event : events) {
      if (!buffer.offer(event)) {
        failures.add(AttemptResult.held(event.id(), OVERFLOW_PAUSE));
      }
    }
    runs.request();
  }

  /** Returns true if the buffer had events. */
  private boolean run() {
    boolean hasFound = false;
    for (List<DueOutboxEvent> batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
      hasFound = true;
      try {
        delivery.deliver(batch);
      } catch (RuntimeException failure) {
        RuntimeException cause = TransactionRetry.translate(failure);
        batch.forEach(event -> failures.add(event.id(), cause));
      }
    }
    return hasFound;
  }

  private List<DueOutboxEvent> nextBatch() {
    List<DueOutboxEvent> batch = new ArrayList<>();
    buffer.drainTo(batch, BoundedSweep.BATCH_SIZE);
    return batch;
  }
}

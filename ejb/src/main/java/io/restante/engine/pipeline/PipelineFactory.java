package io.restante.engine.pipeline;

import io.restante.engine.resource.ResourceId;
import io.restante.platform.config.SettingsReader;
import io.restante.platform.job.NamedThreads;
import io.restante.platform.metrics.MeterFactory;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * Starts the pipelines of this node. Each has its own workers. All share the threads that send
 * answers, and the threads that wait for locks.
 */
@ApplicationScoped
public class PipelineFactory {
  /** Must be far less than the size of the pool, because each waiting thread has a connection. */
  private static final int LOCK_WAIT_THREADS = 8;

  @Inject private SettingsReader settings;
  @Inject private MeterFactory meters;
  @Inject private RunningBatches running;
  @Resource private ManagedThreadFactory threads;

  private final ResourceLanes lanes = new ResourceLanes();
  private ExecutorService answers;
  private ExecutorService lockWaits;

  @PostConstruct
  void start() {
    answers = Executors.newFixedThreadPool(answerThreads(), NamedThreads.of(threads, "answers"));
    lockWaits =
        Executors.newFixedThreadPool(LOCK_WAIT_THREADS, NamedThreads.of(threads, "lock-waits"));
  }

  /**
   * Returns the number of threads that send answers. These threads never wait, so more of them than
   * cores would not help (ADR 23).
   */
  private int answerThreads() {
    int cores = Runtime.getRuntime().availableProcessors();
    return (int) settings.number("restante.pipeline.answer-threads", cores + 1, 1, 256);
  }

  /** Starts a pipeline. The caller must close it. */
  public <Q, R> WritePipeline<Q, R> start(
      String name,
      Function<Q, Collection<ResourceId>> lanes,
      Function<Q, RequestSize> size,
      BatchTransaction<Q, R> transaction) {
    return start(name, PipelineConfig.read(settings), lanes, size, transaction);
  }

  /**
   * Starts the pipeline for large requests. They keep their order with those of other pipelines.
   */
  public <Q, R> WritePipeline<Q, R> startForLarge(
      Function<Q, Collection<ResourceId>> lanes,
      Function<Q, RequestSize> size,
      BatchTransaction<Q, R> transaction) {
    return start("large", PipelineConfig.read(settings).forLarge(), lanes, size, transaction);
  }

  private <Q, R> WritePipeline<Q, R> start(
      String name,
      PipelineConfig config,
      Function<Q, Collection<ResourceId>> lanes,
      Function<Q, RequestSize> size,
      BatchTransaction<Q, R> transaction) {
    return new WritePipeline<>(
        name,
        config,
        lanes,
        size,
        running.observe(transaction),
        new PipelineResources(
            NamedThreads.of(threads, "pipeline-" + name), answers, lockWaits, meters, this.lanes));
  }

  /** Runs submissions so that no worker begins a batch between them. They must not wait. */
  public void together(Runnable submissions) {
    lanes.lock().lock();
    try {
      submissions.run();
    } finally {
      lanes.lock().unlock();
    }
  }

  @PreDestroy
  void stop() {
    answers.shutdown();
    lockWaits.shutdown();
  }
}

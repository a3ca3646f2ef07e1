package io.restante.engine.pipeline;

import io.restante.engine.resource.ResourceId;
import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.config.HeapShare;
import io.restante.platform.time.Deadline;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jboss.logging.Logger;

/**
 * Runs concurrent requests in shared transactions.
 *
 * <p>A worker takes all requests that may run ({@link ResourceLanes}), up to the limits, as one
 * batch. The next batch has the requests that arrive until this one is committed. No worker waits
 * for a batch to become larger.
 *
 * <p>A worker does not wait for rows that another node or the transaction of an application has
 * locked. Requests that need such rows wait on another thread. Later requests for the same resource
 * wait behind them.
 *
 * <p>A request is answered after the commit, on a thread of the executor. {@link BatchRunner}
 * describes the handling of failures.
 */
public final class WritePipeline<Q, R> {
  private static final Logger LOG = Logger.getLogger("io.restante.pipeline.WritePipeline");

  private final PipelineAdmission admission;
  private final Function<Q, Collection<ResourceId>> lanes;
  private final Function<Q, RequestSize> size;
  private final PipelineMetrics metrics;
  private final PipelineBacklog<Q, R> backlog;
  private final List<PipelineWorker<Q, R>> workers;

  /**
   * Starts the workers.
   *
   * @param name the name in threads, metrics and the log
   * @param lanes returns the resources that a request needs. Requests for one resource keep their
   *     order
   * @param size returns the size of a request
   */
  public WritePipeline(
      String name,
      PipelineConfig config,
      Function<Q, Collection<ResourceId>> lanes,
      Function<Q, RequestSize> size,
      BatchTransaction<Q, R> transaction,
      PipelineResources resources) {
    this.admission =
        new PipelineAdmission(
            config.waitingRequests(), config.waitingBytes(), HeapShare.waitingWrites());
    this.lanes = lanes;
    this.backlog = new PipelineBacklog<>(config, resources.lanes());
    this.size = size;
    this.metrics = new PipelineMetrics(resources.meters(), name, admission);
    BatchRunner<Q, R> runner = new BatchRunner<>(name, transaction, lanes, metrics);
    this.workers =
        IntStream.range(0, config.workers())
            .mapToObj(i -> new PipelineWorker<>(backlog, admission, runner, resources))
            .toList();
    workers.forEach(worker -> worker.startOn(resources.threads().newThread(worker)));
  }

  /**
   * Runs a request. Does not block. The stage completes after the commit, or exceptionally with the
   * refusal. If too many requests are waiting, it fails at once with OVERLOADED.
   */
  public CompletionStage<R> submit(Q request) {
    RequestTicket<Q, R> ticket =
        new RequestTicket<>(
            backlog, request, new LinkedHashSet<>(lanes.apply(request)), size.apply(request));
    if (!admission.admit(ticket.home(), ticket.size().bytes())) {
      return overloaded();
    }
    if (!backlog.offer(ticket)) {
      admission.leave(ticket.home(), ticket.size().bytes());
      return overloaded();
    }
    return ticket.answer();
  }

  /**
   * Stops pipelines: they accept no more requests, answer the accepted ones, and end their threads.
   * Returns at the deadline at the latest, also if the database does not answer.
   */
  public static void close(Collection<? extends WritePipeline<?, ?>> pipelines, Deadline deadline) {
    for (WritePipeline<?, ?> pipeline : pipelines) {
      pipeline.backlog.stop();
    }
    if (!pipelines.stream().allMatch(pipeline -> pipeline.awaitEnd(deadline))) {
      LOG.warn("The waiting writes did not finish in time. Some requests get no answer.");
    }
  }

  boolean awaitEnd(Deadline deadline) {
    return workers.stream().allMatch(worker -> worker.awaitEnd(deadline));
  }

  private CompletionStage<R> overloaded() {
    metrics.overloaded();
    return CompletableFuture.failedStage(
        new RestanteException(
            ErrorCode.OVERLOADED,
            "Too many requests are waiting, for this resource or on this node. Nothing was changed."
                + " Try again.",
            Duration.ofSeconds(1)));
  }
}

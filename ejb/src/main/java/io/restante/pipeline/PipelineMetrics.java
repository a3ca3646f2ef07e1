package io.restante.pipeline;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Timer;
import io.restante.metrics.Meters;
import io.restante.metrics.Metric;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The metrics of a pipeline, labelled with its name. */
final class PipelineMetrics {
  private static final Metric WAITING =
      new Metric(
          "restante_pipeline_waiting_requests", "Write requests that wait for their transaction");
  private static final Metric REQUESTS =
      new Metric("restante_pipeline_batch_requests", "Requests that share a transaction");
  private static final Metric WAITS =
      new Metric(
          "restante_pipeline_wait_seconds",
          "Time from the arrival of a request until its transaction began");
  private static final Metric TRANSACTIONS =
      new Metric(
          "restante_pipeline_transaction_seconds",
          "Time of a transaction, with its commit and repetitions");
  private static final Metric REPETITIONS =
      new Metric("restante_pipeline_repetitions_total", "Transactions that were repeated");
  private static final Metric SPLITS =
      new Metric(
          "restante_pipeline_splits_total", "Batches that failed, and were run request by request");
  private static final Metric CONTENDED =
      new Metric(
          "restante_pipeline_contended_total",
          "Requests that waited for rows which another transaction had locked");
  private static final Metric OVERLOADS =
      new Metric("restante_pipeline_overloads_total", "Requests that were refused with OVERLOADED");

  private final DistributionSummary requests;
  private final Timer waits;
  private final Timer transactions;
  private final Counter repetitions;
  private final Counter splits;
  private final Counter contended;
  private final Counter overloads;

  PipelineMetrics(Meters meters, String pipeline, Admission admission) {
    String[] label = {"pipeline", pipeline};
    meters.gauge(WAITING, admission::waiting, label);
    requests = meters.summary(REQUESTS, label);
    waits = meters.timer(WAITS, label);
    transactions = meters.timer(TRANSACTIONS, label);
    repetitions = meters.counter(REPETITIONS, label);
    splits = meters.counter(SPLITS, label);
    contended = meters.counter(CONTENDED, label);
    overloads = meters.counter(OVERLOADS, label);
  }

  void begins(List<? extends Ticket<?, ?>> batch) {
    requests.record(batch.size());
    long now = System.nanoTime();
    batch.forEach(ticket -> waits.record(now - ticket.since(), TimeUnit.NANOSECONDS));
  }

  <T> T timed(Supplier<T> batch) {
    return transactions.record(batch);
  }

  void repeated() {
    repetitions.increment();
  }

  void split() {
    splits.increment();
  }

  void contended(int count) {
    contended.increment(count);
  }

  void overloaded() {
    overloads.increment();
  }
}

package io.restante.engine.pipeline;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.DistributionSummary;
import io.micrometer.core.instrument.Timer;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The metrics of a pipeline, labelled with its name. */
final class PipelineMetrics {
  private static final MetricDefinition WAITING =
      new MetricDefinition(
          "restante_pipeline_waiting_requests", "Write requests that wait for their transaction");
  private static final MetricDefinition REQUESTS =
      new MetricDefinition("restante_pipeline_batch_requests", "Requests that share a transaction");
  private static final MetricDefinition WAITS =
      new MetricDefinition(
          "restante_pipeline_wait_seconds",
          "Time from the arrival of a request until its transaction began");
  private static final MetricDefinition TRANSACTIONS =
      new MetricDefinition(
          "restante_pipeline_transaction_seconds",
          "Time of a transaction, with its commit and repetitions");
  private static final MetricDefinition REPETITIONS =
      new MetricDefinition(
          "restante_pipeline_repetitions_total", "Transactions that were repeated");
  private static final MetricDefinition SPLITS =
      new MetricDefinition(
          "restante_pipeline_splits_total", "Batches that failed, and were run request by request");
  private static final MetricDefinition CONTENDED =
      new MetricDefinition(
          "restante_pipeline_contended_total",
          "Requests that waited for rows which another transaction had locked");
  private static final MetricDefinition OVERLOADS =
      new MetricDefinition(
          "restante_pipeline_overloads_total", "Requests that were refused with OVERLOADED");

  private final DistributionSummary requests;
  private final Timer waits;
  private final Timer transactions;
  private final Counter repetitions;
  private final Counter splits;
  private final Counter contended;
  private final Counter overloads;

  PipelineMetrics(MeterFactory meters, String pipeline, PipelineAdmission admission) {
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

  void begins(List<? extends RequestTicket<?, ?>> batch) {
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

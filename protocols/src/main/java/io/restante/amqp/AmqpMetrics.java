package io.restante.amqp;

import io.micrometer.core.instrument.Counter;
import io.restante.error.ErrorCode;
import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The meters of the endpoint. */
public final class AmqpMetrics {
  private static final MetricDefinition CONNECTIONS =
      new MetricDefinition("restante_amqp_connections", "Open AMQP connections");
  private static final MetricDefinition LINKS =
      new MetricDefinition("restante_amqp_links", "Attached AMQP links");
  private static final MetricDefinition UNSETTLED =
      new MetricDefinition(
          "restante_amqp_unsettled", "Messages that AMQP receivers have not settled");
  private static final MetricDefinition MEMORY =
      new MetricDefinition(
          "restante_amqp_memory_bytes", "Bytes that the node holds for AMQP connections");
  private static final MetricDefinition TRANSFERS =
      new MetricDefinition(
          "restante_amqp_transfers_total", "Messages from AMQP senders, by their outcome");
  private static final MetricDefinition DELIVERIES =
      new MetricDefinition("restante_amqp_deliveries_total", "Messages sent to AMQP receivers");
  private static final MetricDefinition REFUSALS =
      new MetricDefinition(
          "restante_amqp_refusals_total", "Refused AMQP logins, links, messages and commits");
  private static final MetricDefinition BROKEN_CONNECTIONS =
      new MetricDefinition(
          "restante_amqp_broken_connections_total",
          "AMQP connections that were lost, timed out or broke the protocol");
  private static final MetricDefinition LATE_ACKNOWLEDGEMENTS =
      new MetricDefinition(
          "restante_amqp_late_acknowledgements_total",
          "Messages that an AMQP receiver accepted after it had lost the lease");

  /** What became of a message from a sender. */
  public enum TransferOutcome {
    ACCEPTED,
    REJECTED,
    /** Refused, but the sender had settled it, and so does not know. */
    LOST,
    /** Its time to live ended before it could be stored. */
    EXPIRED,
    /** It may be stored. */
    UNKNOWN
  }

  private final AtomicLong links = new AtomicLong();
  private final AtomicLong unsettled = new AtomicLong();
  private final Map<TransferOutcome, Counter> transfers = new EnumMap<>(TransferOutcome.class);
  private final Map<ErrorCode, Counter> refusals = new EnumMap<>(ErrorCode.class);
  private final Counter deliveries;
  private final Counter broken;
  private final Counter late;

  public AmqpMetrics(MeterFactory meters, Supplier<Number> connections, Supplier<Number> memory) {
    meters.gauge(CONNECTIONS, connections);
    meters.gauge(MEMORY, memory);
    meters.gauge(LINKS, links::get);
    meters.gauge(UNSETTLED, unsettled::get);
    for (TransferOutcome outcome : TransferOutcome.values()) {
      transfers.put(
          outcome, meters.counter(TRANSFERS, "outcome", outcome.name().toLowerCase(Locale.ROOT)));
    }
    for (ErrorCode code : ErrorCode.values()) {
      refusals.put(code, meters.counter(REFUSALS, "code", code.name()));
    }
    deliveries = meters.counter(DELIVERIES);
    broken = meters.counter(BROKEN_CONNECTIONS);
    late = meters.counter(LATE_ACKNOWLEDGEMENTS);
  }

  public void addLinks(int more) {
    links.addAndGet(more);
  }

  public void addUnsettled(int more) {
    unsettled.addAndGet(more);
  }

  public void transfer(TransferOutcome outcome) {
    transfers.get(outcome).increment();
  }

  public void refused(ErrorCode code) {
    refusals.get(code).increment();
  }

  public void delivered() {
    deliveries.increment();
  }

  public void broken() {
    broken.increment();
  }

  public void acknowledgedLate() {
    late.increment();
  }
}

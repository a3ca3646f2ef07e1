package io.restante.amqp;

import io.micrometer.core.instrument.Counter;
import io.restante.error.ErrorCode;
import io.restante.metrics.Meters;
import io.restante.metrics.Metric;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The meters of the endpoint. */
public final class AmqpMetrics {
  private static final Metric CONNECTIONS =
      new Metric("restante_amqp_connections", "Open AMQP connections");
  private static final Metric LINKS = new Metric("restante_amqp_links", "Attached AMQP links");
  private static final Metric UNSETTLED =
      new Metric("restante_amqp_unsettled", "Messages that AMQP receivers have not settled");
  private static final Metric MEMORY =
      new Metric("restante_amqp_memory_bytes", "Bytes that the node holds for AMQP connections");
  private static final Metric TRANSFERS =
      new Metric("restante_amqp_transfers_total", "Messages from AMQP senders, by their outcome");
  private static final Metric DELIVERIES =
      new Metric("restante_amqp_deliveries_total", "Messages sent to AMQP receivers");
  private static final Metric REFUSALS =
      new Metric(
          "restante_amqp_refusals_total", "Refused AMQP logins, links, messages and commits");
  private static final Metric BROKEN =
      new Metric(
          "restante_amqp_broken_connections_total",
          "AMQP connections that were lost, timed out or broke the protocol");
  private static final Metric LATE =
      new Metric(
          "restante_amqp_late_acknowledgements_total",
          "Messages that an AMQP receiver accepted after it had lost the lease");

  /** What became of a message from a sender. */
  public enum Transfer {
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
  private final Map<Transfer, Counter> transfers = new EnumMap<>(Transfer.class);
  private final Map<ErrorCode, Counter> refusals = new EnumMap<>(ErrorCode.class);
  private final Counter deliveries;
  private final Counter broken;
  private final Counter late;

  public AmqpMetrics(Meters meters, Supplier<Number> connections, Supplier<Number> memory) {
    meters.gauge(CONNECTIONS, connections);
    meters.gauge(MEMORY, memory);
    meters.gauge(LINKS, links::get);
    meters.gauge(UNSETTLED, unsettled::get);
    for (Transfer outcome : Transfer.values()) {
      transfers.put(
          outcome, meters.counter(TRANSFERS, "outcome", outcome.name().toLowerCase(Locale.ROOT)));
    }
    for (ErrorCode code : ErrorCode.values()) {
      refusals.put(code, meters.counter(REFUSALS, "code", code.name()));
    }
    deliveries = meters.counter(DELIVERIES);
    broken = meters.counter(BROKEN);
    late = meters.counter(LATE);
  }

  public void addLinks(int more) {
    links.addAndGet(more);
  }

  public void addUnsettled(int more) {
    unsettled.addAndGet(more);
  }

  public void transfer(Transfer outcome) {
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

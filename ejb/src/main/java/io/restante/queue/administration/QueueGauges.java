package io.restante.queue.administration;

import io.restante.gauge.GaugedKind;
import io.restante.gauge.Measure;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import java.util.List;
import java.util.Map;

/** The gauges of queues. */
@ApplicationScoped
class QueueGauges {

  @Produces
  GaugedKind gauges() {
    return new GaugedKind.Named(
        "queue",
        "queues",
        "queue_counter c FORCE INDEX (PRIMARY) STRAIGHT_JOIN queue r ON r.id = c.queue_id LEFT JOIN queue_forward f ON f.queue_id = c.queue_id",
        "c.queue_id",
        Map.of("name", "r.name"),
        List.of(
            Measure.sum(
                "stored_messages",
                "Unfinished messages, with those in flight and dead letters",
                "c.stored_messages"),
            Measure.sum("in_flight_messages", "Leased messages", "c.in_flight_messages"),
            Measure.sum("dead_letter_messages", "Dead letters", "c.dead_letter_messages"),
            Measure.largest(
                "oldest_ready_seconds",
                "Time for which the oldest ready message has waited, or 0",
                "COALESCE(" + QueueSamples.OLDEST_SECONDS + ", 0)"),
            Measure.quota("Used share of the fullest quota", QueueOverview.FULL_PERCENT),
            Measure.sum("paused", "1 if the queue is paused", "r.paused"),
            Measure.sum(
                "forward_failing",
                "1 if the forward of the queue backs off",
                "IF(f.queue_id IS NULL, NULL, f.failing_since IS NOT NULL)")));
  }
}

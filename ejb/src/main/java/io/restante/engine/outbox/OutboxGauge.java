package io.restante.engine.outbox;

import io.restante.platform.metrics.MeterFactory;
import io.restante.platform.metrics.MetricDefinition;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The metrics {@code restante_outbox_events} and {@code restante_outbox_oldest_seconds}: number and
 * age of the events that are not done, by type and state. Each node reads them every ten seconds
 * for the whole database, by one query that uses an index.
 */
@ApplicationScoped
public class OutboxGauge {
  private static final MetricDefinition EVENTS =
      new MetricDefinition(
          "restante_outbox_events", "Outbox events of the database that are not done");
  private static final MetricDefinition OLDEST =
      new MetricDefinition("restante_outbox_oldest_seconds", "Age of the oldest outbox event");

  private static final List<OutboxEvent.State> STATES =
      List.of(OutboxEvent.State.PENDING, OutboxEvent.State.PUBLISHED, OutboxEvent.State.DEAD);

  private final Map<String, AtomicLong> values = new ConcurrentHashMap<>();

  @Inject private OutboxService events;
  @Inject private Clock clock;
  @Inject private MeterFactory meters;

  @PostConstruct
  void publish() {
    for (OutboxEventType type : OutboxEventType.values()) {
      for (OutboxEvent.State state : STATES) {
        publish(EVENTS, type, state.name());
        publish(OLDEST, type, state.name());
      }
    }
  }

  private void publish(MetricDefinition metric, OutboxEventType type, String state) {
    meters.gauge(metric, value(metric, type, state)::get, "type", type.name(), "state", state);
  }

  void refresh() {
    List<OutboxState.Count> counts = events.unfinished();
    Instant now = clock.instant();
    values.values().forEach(value -> value.set(0));
    for (OutboxState.Count count : counts) {
      value(EVENTS, count.type(), count.state()).set(count.count());
      value(OLDEST, count.type(), count.state())
          .set(Math.max(0, Duration.between(count.oldestCreatedAt(), now).toSeconds()));
    }
  }

  private AtomicLong value(MetricDefinition metric, OutboxEventType type, String state) {
    return values.computeIfAbsent(
        metric.name() + ' ' + type + ' ' + state, key -> new AtomicLong());
  }
}

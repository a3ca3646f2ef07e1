package io.restante.engine.outbox;

import io.restante.platform.database.FailureLog;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Queue;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Publishes outbox events in one transacted JMS session. Holds no lock and no database connection.
 */
final class OutboxPublisher implements AutoCloseable {
  /** After this number of failures in a row, the cause is the broker and not the events. */
  private static final int MAX_CONSECUTIVE_FAILURES = 3;

  private final JMSContext context;
  private final JMSProducer producer;
  private final Map<String, Queue> queues = new TreeMap<>();

  OutboxPublisher(JMSContext context) {
    this.context = context;
    this.producer = context.createProducer();
  }

  /**
   * Publishes events of one type at once. If the broker refuses this, publishes each event by
   * itself.
   *
   * @return the ids of the events that the broker has accepted
   */
  Set<Long> publish(List<DueOutboxEvent> events) {
    Set<Long> published = new HashSet<>();
    if (send(events)) {
      events.forEach(event -> published.add(event.id()));
      return published;
    }
    int failures = 0;
    for (DueOutboxEvent event : events) {
      if (failures < MAX_CONSECUTIVE_FAILURES && events.size() > 1) {
        boolean taken = send(List.of(event));
        failures = taken ? 0 : failures + 1;
        if (taken) {
          published.add(event.id());
        }
      }
    }
    return published;
  }

  private boolean send(List<DueOutboxEvent> events) {
    try {
      if (events.get(0).type() == OutboxEventType.DEAD_LETTER) {
        for (DueOutboxEvent event : events) {
          producer.send(queueOf(event), OutboxMessages.ofReference(context, event));
        }
      } else {
        producer.send(queueOf(events.get(0)), OutboxMessages.ofBatch(context, events));
      }
      context.commit();
      return true;
    } catch (JMSException | RuntimeException failure) {
      FailureLog.failed("Publishing outbox events", failure);
      rollBack();
      return false;
    }
  }

  private Queue queueOf(DueOutboxEvent event) {
    return queues.computeIfAbsent(OutboxMessages.queue(event), context::createQueue);
  }

  private void rollBack() {
    try {
      context.rollback();
    } catch (JMSRuntimeException failure) {
      // The broker discards the messages anyway. If the session is broken, the next send fails.
      FailureLog.failed("Rolling back a session of the broker", failure);
    }
  }

  @Override
  public void close() {
    context.close();
  }
}

package io.restante.engine.outbox;

import io.restante.platform.database.StartupGate;
import io.restante.platform.database.TransactionRetry;
import io.restante.platform.dispatch.DispatchGate;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.time.Duration;
import java.util.List;

/**
 * The base class of the MDBs that process outbox events. A message has only the ids of a batch. The
 * row of each event decides whether it is still to be carried out. So a message that is delivered
 * twice or late has no effect. If a message is lost, the event is published again after two
 * minutes.
 *
 * <p>A failed attempt is recorded in the row, which decides when the event is tried again: see
 * {@link FailedAttemptBuffer}. The message is acknowledged. Only a message without the id of an
 * event is not acknowledged. The broker delivers it again, and then moves it to {@code
 * restante.dlq}.
 *
 * <p>Each of Restante's message-driven beans has a pool with a thread for each session, and one for
 * its connections. By default, the beans of all deployments share eight threads for each core. Then
 * a backlog of one bean stops the others, because a session keeps its thread while it has messages.
 */
public abstract class OutboxConsumer implements MessageListener {
  @Inject private OutboxService events;
  @Inject private FailedAttemptBuffer unwritten;
  @Inject private StartupGate start;
  @Inject private DispatchGate gate;

  @Override
  @TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
  public void onMessage(Message message) {
    if (!start.isComplete()) {
      // The event is published again when the node has started.
      return;
    }
    List<Long> eventIds;
    try {
      eventIds = OutboxMessages.eventIds(message);
    } catch (JMSException e) {
      throw new IllegalStateException("The message of an outbox event cannot be read.", e);
    }
    try {
      if (gate.isRunning()) {
        List<DueOutboxEvent> open = events.open(eventIds);
        if (!open.isEmpty()) {
          carryOut(open);
        }
      } else {
        events.finish(eventIds.stream().map(id -> AttemptResult.held(id, Duration.ZERO)).toList());
      }
    } catch (RuntimeException failure) {
      // The broker would log an exception with its message, which may quote data.
      RuntimeException cause = TransactionRetry.translate(failure);
      eventIds.forEach(id -> unwritten.add(id, cause));
    }
  }

  /**
   * Carries out events. There is no transaction around this call, and it may block. An exception
   * ends the attempts of all events, so the failure of one belongs into the {@link
   * FailedAttemptBuffer}.
   *
   * <p>The implementation must end each attempt: in the transaction of the effect, or by an {@link
   * AttemptResult} after an effect outside the database.
   */
  protected abstract void carryOut(List<DueOutboxEvent> batch);
}

package io.restante.engine.outbox;

import io.restante.error.ErrorCode;
import io.restante.error.RestanteException;
import io.restante.platform.database.FailureLog;
import io.restante.platform.database.StartupGate;
import io.restante.platform.dispatch.DispatchGate;
import io.restante.platform.keys.MissingKeyException;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.util.concurrent.CompletionException;

/**
 * The base class of the MDBs that process outbox events. A message has only the id of an event. The
 * row of the event decides whether it is still to be carried out. So a message that is delivered
 * twice or late has no effect. If a message is lost, the event is published again after two
 * minutes.
 *
 * <p>A failed attempt is recorded in the row, which decides when the event is tried again. The
 * message is acknowledged. If that fails too, the attempt is recorded later: see {@link
 * FailedAttemptBuffer}. Only a message without the id of an event is not acknowledged. The broker
 * delivers it again, and then moves it to {@code restante.dlq}.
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
    long eventId;
    try {
      eventId = OutboxMessages.eventId(message);
    } catch (JMSException e) {
      throw new IllegalStateException("The message of an outbox event cannot be read.", e);
    }
    try {
      if (gate.isRunning()) {
        events.open(eventId).ifPresent(this::attempt);
      } else {
        events.hold(eventId);
      }
    } catch (RuntimeException failure) {
      // The broker would log an exception with its message, which may quote data.
      FailureLog.failed("A consumer of outbox events", failure);
      unwritten.add(eventId);
    }
  }

  /**
   * Carries out an event. There is no transaction around this call, and it may block. An exception
   * ends the attempt: see {@link OutboxEvent#aborted}.
   *
   * <p>The implementation must mark the event as done: in the transaction of the effect, or by
   * {@link OutboxService#done} after an effect outside the database.
   */
  protected abstract void carryOut(DueOutboxEvent event);

  private void attempt(DueOutboxEvent event) {
    try {
      carryOut(event);
    } catch (MissingKeyException elsewhere) {
      events.returnUncounted(event.id());
    } catch (RuntimeException failure) {
      events.aborted(event.id(), code(failure));
    }
  }

  private static String code(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (cause instanceof RestanteException refusal) {
      return refusal.code().name();
    }
    FailureLog.failed("Carrying out an outbox event", cause);
    return ErrorCode.INTERNAL.name();
  }
}

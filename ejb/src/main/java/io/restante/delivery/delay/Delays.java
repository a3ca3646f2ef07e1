package io.restante.delivery.delay;

import io.restante.access.Caller;
import io.restante.engine.body.AmqpBodies;
import io.restante.engine.body.AmqpMessage;
import io.restante.engine.body.MessageBody;
import io.restante.identifier.JmsNames;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.QueuePolicy;
import io.restante.queue.administration.QueueAdministration;
import io.restante.queue.message.DelayedEvent;
import io.restante.topic.OutgoingEvent;
import io.restante.topic.service.TopicCommands;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Instant;

/**
 * Wraps an event with a delivery delay in a message, which waits in a queue until the event is due.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRES_NEW)
public class Delays {

  /** With the usual delays, these attempts outlast a topic that is full for three days. */
  private static final QueuePolicy POLICY =
      QueuePolicy.builder()
          .maxAttempts(1_000)
          .payloadLimitBytes(QueuePolicy.LARGEST_PAYLOAD_LIMIT)
          .build();

  @Inject private TopicCommands topics;
  @Inject private QueueAdministration queues;

  /**
   * Returns the message that the caller must send. Creates its queue if that is missing, and takes
   * no other lock.
   *
   * @param event one that an AMQP client or JMS has sent
   * @param expiresAt may be null
   * @throws io.restante.error.RestanteException if the grants or the settings of the topic do not
   *     allow the event
   */
  public OutgoingMessage messageFor(
      Caller caller, OutgoingEvent event, Instant due, Instant expiresAt) {
    topics.requireAcceptable(caller, event);
    QueueAddress queue = DelayedEvent.queueOf(event.topic().domain());
    queues.ensureOwn(caller, queue, POLICY);
    MessageBody body =
        AmqpBodies.content(
            new DelayedEvent(event.topic().topic(), event.eventId(), caller)
                .wrap(AmqpMessage.read(event.amqp().bytes())));
    return OutgoingMessage.builder(
            queue, JmsNames.name(event.topic().topic() + " " + event.eventId()), body.payload())
        .headers(body.headers())
        .contentType(body.contentType())
        .amqp(body.amqp())
        .notBefore(due)
        .expiresAt(expiresAt)
        .build();
  }
}

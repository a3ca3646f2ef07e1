package io.restante.jms.connection;

import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Queue;
import jakarta.jms.QueueSender;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import jakarta.jms.TopicPublisher;
import java.io.Serializable;
import java.util.List;
import org.apache.qpid.jms.JmsDestination;
import org.apache.qpid.jms.JmsMessageProducer;
import org.apache.qpid.jms.JmsSession;
import org.apache.qpid.jms.message.JmsMessage;

/**
 * The part of a {@link ServerSession} that makes producers and messages, and passes them to Qpid
 * JMS.
 */
abstract class SendingSession extends JmsSession {

  /** While a message has such an annotation, its property is only received, and has no effect. */
  private static final List<String> RECEIVED_PROPERTIES =
      List.of("x-opt-restante-received-replace-key", "x-opt-restante-received-report-to");

  SendingSession(int mode) throws JMSException {
    super(SharedConnection.get(), SharedConnection.get().newSessionId(), mode);
  }

  @Override
  protected void send(
      JmsMessageProducer producer,
      Destination destination,
      Message given,
      int deliveryMode,
      int priority,
      long timeToLive,
      boolean withoutId,
      boolean withoutTime,
      long delay,
      CompletionListener listener)
      throws JMSException {
    if (listener != null) {
      throw JmsExceptions.forbidden("send with a CompletionListener");
    }
    Message message = (Message) MessageDestinationProxy.inside(given);
    if (message instanceof JmsMessage
        && message.getJMSReplyTo() instanceof JmsDestination replyTo
        && !replyTo.isTemporary()) {
      // Clients of AMQP and REST must find the resource, so it loses the prefix of Artemis.
      message.setJMSReplyTo(DestinationMapper.of(DestinationMapper.placeOf(replyTo)));
    }
    if (message instanceof JmsMessage own && !own.isReadOnlyProperties()) {
      // The application has cleared the received properties, so it has set each one itself.
      RECEIVED_PROPERTIES.forEach(own.getFacade()::removeTracingAnnotation);
    }
    Destination named = producer.getDestination() == null ? destination : producer.getDestination();
    super.send(
        producer,
        destination,
        message,
        deliveryMode,
        priority,
        timeToLive,
        withoutId,
        withoutTime,
        delay,
        null);
    given.setJMSDestination(named);
  }

  @Override
  public ServerProducer createProducer(Destination destination) throws JMSException {
    checkClosed();
    return new ServerProducer(getNextProducerId(), this, destination);
  }

  @Override
  public QueueSender createSender(Queue queue) throws JMSException {
    return createProducer(queue);
  }

  @Override
  public TopicPublisher createPublisher(Topic topic) throws JMSException {
    return createProducer(topic);
  }

  @Override
  public Message createMessage() throws JMSException {
    return MessageDestinationProxy.around(super.createMessage(), null);
  }

  @Override
  public TextMessage createTextMessage() throws JMSException {
    return (TextMessage) MessageDestinationProxy.around(super.createTextMessage(), null);
  }

  @Override
  public TextMessage createTextMessage(String text) throws JMSException {
    return (TextMessage) MessageDestinationProxy.around(super.createTextMessage(text), null);
  }

  @Override
  public BytesMessage createBytesMessage() throws JMSException {
    return (BytesMessage) MessageDestinationProxy.around(super.createBytesMessage(), null);
  }

  @Override
  public MapMessage createMapMessage() throws JMSException {
    return (MapMessage) MessageDestinationProxy.around(super.createMapMessage(), null);
  }

  @Override
  public ObjectMessage createObjectMessage() throws JMSException {
    return (ObjectMessage) MessageDestinationProxy.around(super.createObjectMessage(), null);
  }

  @Override
  public ObjectMessage createObjectMessage(Serializable object) throws JMSException {
    return (ObjectMessage) MessageDestinationProxy.around(super.createObjectMessage(object), null);
  }

  @Override
  public StreamMessage createStreamMessage() throws JMSException {
    return (StreamMessage) MessageDestinationProxy.around(super.createStreamMessage(), null);
  }
}

package io.restante.jms.connection;

import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueSender;
import jakarta.jms.Topic;
import org.apache.qpid.jms.JmsSession;
import org.apache.qpid.jms.JmsTopicPublisher;
import org.apache.qpid.jms.message.JmsMessageTransformation;
import org.apache.qpid.jms.meta.JmsProducerId;

/**
 * A producer that returns the destination which it was given. See {@link MessageDestinationProxy}.
 */
final class ServerProducer extends JmsTopicPublisher implements QueueSender {

  private final Destination given;

  ServerProducer(JmsProducerId id, JmsSession session, Destination given) throws JMSException {
    super(
        id, session, JmsMessageTransformation.transformDestination(SharedConnection.get(), given));
    this.given = given;
  }

  @Override
  public Destination getDestination() throws jakarta.jms.IllegalStateException {
    checkClosed();
    return given;
  }

  @Override
  public Queue getQueue() throws JMSException {
    return (Queue) getDestination();
  }

  @Override
  public Topic getTopic() throws jakarta.jms.IllegalStateException {
    return (Topic) getDestination();
  }

  @Override
  public void send(Queue queue, Message message) throws JMSException {
    super.send(queue, message);
  }

  @Override
  public void send(Queue queue, Message message, int mode, int priority, long timeToLive)
      throws JMSException {
    super.send(queue, message, mode, priority, timeToLive);
  }
}

package io.restante.jms.connection;

import jakarta.jms.ConnectionConsumer;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueSession;
import jakarta.jms.ServerSessionPool;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicSession;

/**
 * Implements the factory methods of a JMS connection. All overloads that create a session lead to
 * {@link #open}. Connection consumers are refused, because applications on a server must not use
 * them.
 */
abstract class AbstractConnection implements QueueConnection, TopicConnection {
  /** Opens a session for the mode that the application has requested. */
  abstract ServerSession open(ServerSession.Type type, boolean isTransacted, int mode)
      throws JMSException;

  @Override
  public Session createSession() throws JMSException {
    return createSession(Session.AUTO_ACKNOWLEDGE);
  }

  @Override
  public Session createSession(int mode) throws JMSException {
    return createSession(mode == Session.SESSION_TRANSACTED, mode);
  }

  @Override
  public Session createSession(boolean isTransacted, int mode) throws JMSException {
    return open(ServerSession.Type.ANY, isTransacted, mode);
  }

  @Override
  public QueueSession createQueueSession(boolean isTransacted, int mode) throws JMSException {
    return open(ServerSession.Type.QUEUE, isTransacted, mode);
  }

  @Override
  public TopicSession createTopicSession(boolean isTransacted, int mode) throws JMSException {
    return open(ServerSession.Type.TOPIC, isTransacted, mode);
  }

  @Override
  public ConnectionConsumer createConnectionConsumer(
      Destination source, String selector, ServerSessionPool pool, int messages)
      throws JMSException {
    throw JmsExceptions.forbidden("createConnectionConsumer");
  }

  @Override
  public ConnectionConsumer createConnectionConsumer(
      Queue queue, String selector, ServerSessionPool pool, int messages) throws JMSException {
    throw JmsExceptions.forbidden("createConnectionConsumer");
  }

  @Override
  public ConnectionConsumer createConnectionConsumer(
      Topic topic, String selector, ServerSessionPool pool, int messages) throws JMSException {
    throw JmsExceptions.forbidden("createConnectionConsumer");
  }

  @Override
  public ConnectionConsumer createDurableConnectionConsumer(
      Topic topic, String name, String selector, ServerSessionPool pool, int messages)
      throws JMSException {
    throw JmsExceptions.forbidden("createDurableConnectionConsumer");
  }

  @Override
  public ConnectionConsumer createSharedConnectionConsumer(
      Topic topic, String name, String selector, ServerSessionPool pool, int messages)
      throws JMSException {
    throw JmsExceptions.forbidden("createSharedConnectionConsumer");
  }

  @Override
  public ConnectionConsumer createSharedDurableConnectionConsumer(
      Topic topic, String name, String selector, ServerSessionPool pool, int messages)
      throws JMSException {
    throw JmsExceptions.forbidden("createSharedDurableConnectionConsumer");
  }
}

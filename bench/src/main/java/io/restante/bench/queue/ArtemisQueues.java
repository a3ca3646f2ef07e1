package io.restante.bench.queue;

import io.restante.bench.ArtemisServer;
import io.restante.bench.Texts;
import jakarta.jms.BytesMessage;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;

/**
 * The message broker in the comparison: Artemis in another WildFly process, used over JMS and TCP.
 *
 * <p>Messages are persistent, and each one is sent alone. A send returns when the journal is
 * flushed to disk, and so does each acknowledgement. Consumers do not prefetch: each gets a message
 * only when it asks for one. This corresponds to a lease, and lets all consumers get messages.
 */
final class ArtemisQueues implements QueueSystem {
  private static final long RECEIVE_MILLIS = 500;

  private final ConnectionFactory factory;

  ArtemisQueues(ArtemisServer server) {
    factory = server.connections(0, true);
  }

  @Override
  public QueueSession open(String queue) {
    try {
      return new JmsSession(factory.createConnection(), "bench." + queue);
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  private static final class JmsSession implements QueueSession {
    private final byte[] body = Texts.ascii(TEXT);
    private final Connection connection;
    private final Session session;
    private final Queue queue;
    private final MessageProducer producer;
    private MessageConsumer consumer;

    JmsSession(Connection connection, String queue) throws JMSException {
      this.connection = connection;
      session = connection.createSession(Session.CLIENT_ACKNOWLEDGE);
      this.queue = session.createQueue(queue);
      producer = session.createProducer(this.queue);
      producer.setDeliveryMode(DeliveryMode.PERSISTENT);
      connection.start();
    }

    @Override
    public void enqueue() {
      try {
        BytesMessage message = session.createBytesMessage();
        message.writeBytes(body);
        producer.send(message);
      } catch (JMSException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public int receiveAndAck(int limit) {
      if (limit != 1) {
        throw new IllegalArgumentException("This system receives one message at a time.");
      }
      try {
        if (consumer == null) {
          consumer = session.createConsumer(queue);
        }
        BytesMessage message = (BytesMessage) consumer.receive(RECEIVE_MILLIS);
        if (message == null) {
          return 0;
        }
        if (message.getBodyLength() != body.length) {
          throw new IllegalStateException("A body was cut.");
        }
        message.acknowledge();
        return 1;
      } catch (JMSException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public void close() {
      try {
        connection.close();
      } catch (JMSException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}

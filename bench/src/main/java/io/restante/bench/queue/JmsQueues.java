package io.restante.bench.queue;

import io.restante.bench.Client;
import io.restante.bench.Servers;
import io.restante.bench.Texts;
import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.DeliveryMode;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.qpid.jms.JmsConnectionFactory;

/**
 * The queues of a system, used over JMS and TCP. Messages are persistent, and each one is sent and
 * acknowledged alone. The connection factory decides on the protocol and the prefetch.
 */
final class JmsQueues implements QueueSystem {
  private static final long RECEIVE_MILLIS = 500;
  private static final String AMQP_URL =
      "amqp://127.0.0.1:%d?jms.prefetchPolicy.all=%d&jms.sendTimeout=%d&jms.requestTimeout=%d";

  private final ConnectionFactory factory;
  private final String prefix;

  /**
   * @param prefix the start of the address of each queue
   */
  JmsQueues(ConnectionFactory factory, String prefix) {
    this.factory = factory;
    this.prefix = prefix;
  }

  /** Returns a factory of Qpid JMS connections, which use AMQP 1.0. */
  static JmsConnectionFactory amqp(int port, int prefetch) {
    long timeout = QueueClient.TIMEOUT.toMillis();
    return new JmsConnectionFactory(AMQP_URL.formatted(port, prefetch, timeout, timeout));
  }

  /** Returns the queues of Restante, used with Qpid JMS. */
  static JmsQueues of(Servers servers, int prefetch) {
    JmsConnectionFactory factory = amqp(servers.amqpPort(), prefetch);
    factory.setUsername("bench");
    factory.setPassword(servers.token());
    return new JmsQueues(factory, "");
  }

  @Override
  public StreamSession open(String queue) {
    return open(List.of(queue));
  }

  /** Opens a connection that stores each message in the next queue, and receives from that one. */
  StreamSession open(List<String> queues) {
    try {
      return new JmsSession(
          factory.createConnection(), queues.stream().map(prefix::concat).toList());
    } catch (JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Opens a connection with a waiting consumer for each queue. The caller must close it. */
  JMSContext consume(List<String> queues) {
    JMSContext jms = factory.createContext();
    queues.forEach(queue -> jms.createConsumer(jms.createQueue(prefix + queue)));
    return jms;
  }

  /** Returns a client that commits a batch of sends, and then a batch of receives. */
  Client batchLife(String queue) {
    JMSContext jms = factory.createContext(JMSContext.SESSION_TRANSACTED);
    Queue address = jms.createQueue(prefix + queue);
    JMSProducer producer = jms.createProducer();
    JMSConsumer consumer = jms.createConsumer(address);
    byte[] body = Texts.ascii(TEXT);
    return Client.of(
        () -> {
          for (int i = 0; i < BATCH; i++) {
            producer.send(address, body);
          }
          jms.commit();
          QueueClient.receiveAll(
              BATCH, left -> consumer.receiveBody(byte[].class, RECEIVE_MILLIS) == null ? 0 : 1);
          jms.commit();
          return BATCH;
        },
        jms::close);
  }

  private static final class JmsSession implements StreamSession {
    private final byte[] body = Texts.ascii(TEXT);
    private final Connection connection;
    private final Session session;
    private final List<MessageProducer> producers = new ArrayList<>();
    private final MessageConsumer[] consumers;
    private int current;

    JmsSession(Connection connection, List<String> queues) throws JMSException {
      this.connection = connection;
      session = connection.createSession(Session.CLIENT_ACKNOWLEDGE);
      for (String queue : queues) {
        MessageProducer producer = session.createProducer(session.createQueue(queue));
        producer.setDeliveryMode(DeliveryMode.PERSISTENT);
        producers.add(producer);
      }
      consumers = new MessageConsumer[queues.size()];
      connection.start();
    }

    @Override
    public void enqueue() {
      current = (current + 1) % producers.size();
      try {
        producers.get(current).send(message(body));
      } catch (JMSException e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public CompletableFuture<Void> send(byte[] content) {
      CompletableFuture<Void> confirmed = new CompletableFuture<>();
      try {
        producers
            .get(current)
            .send(
                message(content),
                new CompletionListener() {
                  @Override
                  public void onCompletion(Message message) {
                    confirmed.complete(null);
                  }

                  @Override
                  public void onException(Message message, Exception failure) {
                    confirmed.completeExceptionally(failure);
                  }
                });
      } catch (JMSException e) {
        throw new IllegalStateException(e);
      }
      return confirmed;
    }

    private BytesMessage message(byte[] content) throws JMSException {
      BytesMessage message = session.createBytesMessage();
      message.writeBytes(content);
      return message;
    }

    @Override
    public Optional<byte[]> take() {
      try {
        if (consumers[current] == null) {
          consumers[current] = session.createConsumer(producers.get(current).getDestination());
        }
        BytesMessage message = (BytesMessage) consumers[current].receive(RECEIVE_MILLIS);
        if (message == null) {
          return Optional.empty();
        }
        byte[] content = new byte[(int) message.getBodyLength()];
        message.readBytes(content);
        message.acknowledge();
        return Optional.of(content);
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

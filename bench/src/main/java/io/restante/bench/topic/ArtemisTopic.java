package io.restante.bench.topic;

import io.restante.bench.ArtemisServer;
import io.restante.bench.Client;
import io.restante.bench.Texts;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;

/**
 * A multicast address of Artemis with shared durable subscriptions. Messages are persistent. A
 * consumer prefetches about one page, and acknowledges it with one commit.
 */
final class ArtemisTopic {
  private static final String TOPIC = "jms.topic.bench.events";
  private static final int PREFETCH_BYTES = 128 << 10;
  private static final long RECEIVE_MILLIS = 1_000;

  private final ConnectionFactory factory;

  ArtemisTopic(ArtemisServer server, int subscriptions) {
    server.awaitReady();
    factory = server.connections(PREFETCH_BYTES, false);
    for (int i = 0; i < subscriptions; i++) {
      consumer(i).close();
    }
  }

  /** Publishes events in one transaction. */
  void fill(int events) {
    byte[] payload = Texts.ascii(TopicBench.PAYLOAD);
    try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
      var topic = context.createTopic(TOPIC);
      for (int i = 0; i < events; i++) {
        context.createProducer().send(topic, payload);
      }
      context.commit();
    }
  }

  /** Returns a client that receives and acknowledges pages until its subscription is empty. */
  Client consumer(int subscription) {
    JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED);
    // The consumer must not prefetch before the measurement begins.
    context.setAutoStart(false);
    JMSConsumer consumer =
        context.createSharedDurableConsumer(context.createTopic(TOPIC), "group-" + subscription);
    return Client.of(
        () -> {
          context.start();
          if (consumer.receiveBody(byte[].class, RECEIVE_MILLIS) == null) {
            return Client.NOTHING_LEFT;
          }
          int events = 1;
          while (events < TopicBench.PAGE && consumer.receiveBodyNoWait(byte[].class) != null) {
            events++;
          }
          context.commit();
          return events;
        },
        context::close);
  }
}

package io.restante.test.jms;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Queue;
import jakarta.jms.Topic;

/** Leaves messages in Artemis while it is deployed. Only one subscription has a consumer. */
@Singleton
@Startup
@JMSDestinationDefinition(name = "java:app/left.orders", interfaceName = "jakarta.jms.Queue")
@JMSDestinationDefinition(name = "java:app/left.events", interfaceName = "jakarta.jms.Topic")
public class LeftInArtemis {

  @Resource(lookup = "java:/jms/restante/ConnectionFactory")
  private ConnectionFactory artemis;

  @Resource(lookup = "java:app/left.orders")
  private Queue orders;

  @Resource(lookup = "java:app/left.events")
  private Topic events;

  private JMSContext jms;

  @PostConstruct
  void fill() {
    jms = artemis.createContext();
    jms.setClientID("left");
    jms.createDurableConsumer(events, "absent").close();
    jms.createDurableConsumer(events, "attached");
    jms.createProducer().send(orders, "order");
    jms.createProducer().send(events, "first").send(events, "second");
  }

  @PreDestroy
  void empty() {
    jms.close();
    try (JMSContext last = artemis.createContext()) {
      last.setClientID("left");
      last.unsubscribe("absent");
      last.unsubscribe("attached");
      last.createConsumer(orders).receive(10_000);
    }
  }
}

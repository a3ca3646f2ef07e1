package io.restante.test.guide;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.Queue;
import jakarta.jms.Topic;

/** Sends as soon as its application starts: "old" on Artemis, and "new" on Restante. */
@Singleton
@Startup
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
@JMSDestinationDefinition(
    name = "java:app/jms/invoices",
    interfaceName = "jakarta.jms.Queue",
    destinationName = "invoices")
@JMSDestinationDefinition(
    name = "java:app/jms/prices",
    interfaceName = "jakarta.jms.Topic",
    destinationName = "prices")
public class StartupProducer {
  @Resource(lookup = "java:/JmsXA")
  private ConnectionFactory factory;

  @Resource(lookup = "java:app/jms/invoices")
  private Queue invoices;

  @Resource(lookup = "java:app/jms/prices")
  private Topic prices;

  @Resource(lookup = "java:/jms/drafts")
  private Queue drafts;

  @PostConstruct
  void send() {
    String age = factory.getClass().getName().startsWith("io.restante.") ? "new" : "old";
    try (JMSContext jms = factory.createContext()) {
      jms.createSharedDurableConsumer(prices, "billing").close();
      jms.createProducer().send(invoices, age + "-1").send(invoices, age + "-2").send(prices, age);
      jms.createProducer().send(drafts, age);
    }
  }
}

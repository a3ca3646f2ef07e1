package io.restante.test.jms.recorded;

import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import jakarta.transaction.UserTransaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;

/** The cases that use only JMS. Each instance has its own destination. */
final class JmsCases {
  private static final long FIRST_MESSAGE_MILLIS = 15_000;
  private static final long FURTHER_MESSAGE_MILLIS = 300;

  private final String destination = "recorded-" + UUID.randomUUID();
  private final ConnectionFactory factory;
  private final ConnectionFactory defined;
  private final UserTransaction transaction;

  JmsCases(ConnectionFactory factory, ConnectionFactory defined, UserTransaction transaction) {
    this.factory = factory;
    this.defined = defined;
    this.transaction = transaction;
  }

  Map<String, Callable<Object>> all() {
    return Map.of(
        "beanReplies", () -> askBean(0, "SELECT 1"),
        "sendRolledBack", () -> sendRolledBack(factory),
        "sendRolledBackOnDefinedFactory", () -> sendRolledBack(defined),
        "receiveRolledBack", () -> receiveRolledBack(factory),
        "receiveRolledBackOnDefinedFactory", () -> receiveRolledBack(defined),
        "commitOfSession", this::commitOfSession,
        "headersAndProperties", this::headersAndProperties,
        "selectorAndPriorities", this::selectorAndPriorities,
        "durableSubscription", this::durableSubscription);
  }

  List<String> askBean(int rollbacks, String... statements) {
    try (JMSContext jms = factory.createContext()) {
      jms.createProducer()
          .setJMSReplyTo(jms.createQueue(destination))
          .setProperty("rollbacks", rollbacks)
          .send(jms.createQueue(SqlBean.SOURCE), String.join("\n", statements));
    }
    return receiveAll(null);
  }

  void send(String text) {
    send(factory, text);
  }

  private void send(ConnectionFactory provider, String text) {
    try (JMSContext jms = provider.createContext()) {
      jms.createProducer().send(jms.createQueue(destination), text);
    }
  }

  List<String> receiveAll(String selector) {
    List<String> texts = new ArrayList<>();
    try (JMSContext jms = factory.createContext();
        JMSConsumer consumer = jms.createConsumer(jms.createQueue(destination), selector)) {
      for (String text = consumer.receiveBody(String.class, FIRST_MESSAGE_MILLIS);
          text != null;
          text = consumer.receiveBody(String.class, FURTHER_MESSAGE_MILLIS)) {
        texts.add(text);
      }
    }
    return texts;
  }

  private Object sendRolledBack(ConnectionFactory provider) throws Exception {
    transaction.begin();
    send(provider, "rolled back");
    transaction.rollback();
    send("last");
    return receiveAll(null);
  }

  private Object receiveRolledBack(ConnectionFactory provider) throws Exception {
    send("received");
    transaction.begin();
    try (JMSContext jms = provider.createContext()) {
      jms.createConsumer(jms.createQueue(destination)).receive(FIRST_MESSAGE_MILLIS);
    }
    transaction.rollback();
    return receiveAll(null);
  }

  private Object commitOfSession() throws Exception {
    transaction.begin();
    try (Connection connection = factory.createConnection()) {
      connection.createSession(true, Session.SESSION_TRANSACTED).commit();
    }
    return "committed";
  }

  private Object headersAndProperties() throws JMSException {
    try (JMSContext jms = factory.createContext()) {
      jms.createProducer()
          .setJMSCorrelationID("order-7")
          .setJMSType("order")
          .setPriority(7)
          .setProperty("amount", 7L)
          .send(jms.createQueue(destination), Map.<String, Object>of("item", "lamp"));
      Message message =
          jms.createConsumer(jms.createQueue(destination)).receive(FIRST_MESSAGE_MILLIS);
      return Arrays.asList(
          message.getJMSCorrelationID(),
          message.getJMSType(),
          message.getJMSPriority(),
          message.getJMSRedelivered(),
          message.getJMSExpiration(),
          message.getObjectProperty("amount").getClass().getSimpleName(),
          message.getBody(Map.class));
    }
  }

  private Object selectorAndPriorities() {
    try (JMSContext jms = factory.createContext()) {
      for (int priority : List.of(1, 5, 9)) {
        jms.createProducer()
            .setPriority(priority)
            .setProperty("n", priority)
            .send(jms.createQueue(destination), "p" + priority);
      }
    }
    return List.of(receiveAll("n BETWEEN 2 AND 8"), receiveAll(null));
  }

  private Object durableSubscription() {
    try (JMSContext jms = factory.createContext()) {
      Topic topic = jms.createTopic(destination);
      jms.createProducer().send(topic, "before the subscription");
      jms.createSharedDurableConsumer(topic, destination).close();
      jms.createProducer().send(topic, "without a consumer");
      return jms.createSharedDurableConsumer(topic, destination)
          .receiveBody(String.class, FIRST_MESSAGE_MILLIS);
    }
  }
}

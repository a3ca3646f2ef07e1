package io.restante.test.jms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.restante.test.harness.RestClient;
import jakarta.annotation.Resource;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConnectionFactoryDefinition;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.servlet.ServletContextListener;
import jakarta.servlet.annotation.WebListener;
import jakarta.transaction.UserTransaction;
import java.util.Enumeration;
import java.util.List;
import java.util.stream.IntStream;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The rules of JMS for an application on the server. */
@Tag("slow")
@ExtendWith(ArquillianExtension.class)
class ThroughAdapterIT extends JmsFeaturesContract {
  @Resource(lookup = "java:/restante/ConnectionFactory")
  private ConnectionFactory factory;

  @Resource private UserTransaction transaction;

  /** Defines a connection factory for each client id. */
  @JMSConnectionFactoryDefinition(
      name = "java:app/jms/shop",
      resourceAdapter = "restante",
      clientId = "shop")
  @JMSConnectionFactoryDefinition(
      name = "java:app/jms/shop.eu",
      resourceAdapter = "restante",
      clientId = "shop.eu")
  @WebListener
  public static class Factories implements ServletContextListener {}

  @Deployment
  static WebArchive deployment() {
    return Inside.archive(ThroughAdapterIT.class, JmsRulesContract.class, JmsFeaturesContract.class)
        .setManifest(new StringAsset("Dependencies: io.restante.jms\n"));
  }

  @Override
  RestClient admin() {
    return Inside.admin();
  }

  @Override
  @SuppressWarnings("BanJNDI") // The names are those of the two factories.
  JMSContext connect(String clientId) {
    try {
      return (clientId == null
              ? factory
              : InitialContext.<ConnectionFactory>doLookup("java:app/jms/" + clientId))
          .createContext();
    } catch (NamingException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  JMSContext transacted() {
    return connect(null);
  }

  @Override
  String receive(JMSContext jms, JMSConsumer consumer, boolean commits) throws Exception {
    transaction.begin();
    try {
      return next(consumer);
    } finally {
      if (commits) {
        transaction.commit();
      } else {
        transaction.rollback();
      }
    }
  }

  @Override
  Queue queue(JMSContext jms) {
    return jms.createQueue(name);
  }

  @Override
  Topic topic(JMSContext jms) {
    return jms.createTopic(name);
  }

  @Test
  void duplicateIdOfArtemisIdentifiesTheMessage() {
    try (JMSContext jms = connect(null)) {
      jms.createProducer()
          .setProperty("_AMQ_DUPL_ID", "order 17")
          .send(queue(jms), "text")
          .send(queue(jms), "text");
    }

    assertThat(messages()).hasSize(1);
  }

  @Test
  void subscriptionForAnotherTopicLosesItsOldGroup() {
    try (JMSContext jms = connect("shop")) {
      JMSConsumer consumer = jms.createDurableConsumer(topic(jms), name);
      assertThatThrownBy(() -> jms.createDurableConsumer(topic(jms), name))
          .hasMessageContaining("has a consumer");
      consumer.close();
      admin().get(topicPath() + "/groups/shop." + name).expect(200);

      jms.createDurableConsumer(jms.createTopic(name + "-next"), name);

      admin().get(topicPath() + "/groups/shop." + name).expect(404);
    }
  }

  @Test
  void transactionSendsAndReceivesHundredsOfMessages() throws Exception {
    try (JMSContext jms = connect(null)) {
      Queue queue = queue(jms);
      transaction.begin();
      IntStream.range(0, 1_200).forEach(i -> jms.createProducer().send(queue, "m" + i));
      transaction.commit();

      transaction.begin();
      assertThat(next(jms.createConsumer(queue), 1_200)).doesNotHaveDuplicates();
      transaction.commit();

      await()
          .pollInSameThread()
          .until(() -> admin().get(queuePath()).text("storedMessages").equals("0"));
    }
  }

  @Test
  void delayedEventFollowsItsTransaction() throws Exception {
    try (JMSContext jms = connect(null)) {
      JMSConsumer consumer = jms.createConsumer(topic(jms));
      transaction.begin();
      jms.createProducer().setDeliveryDelay(1_000).send(topic(jms), "rolled back");
      transaction.rollback();
      transaction.begin();
      jms.createProducer().setDeliveryDelay(1_000).send(topic(jms), "committed");
      transaction.commit();

      assertThat(next(consumer)).isEqualTo("committed");
    }
  }

  @Test
  void correlationIdThatIsTextHasNoBytes() throws JMSException {
    try (JMSContext jms = connect(null)) {
      Message text = jms.createMessage();
      text.setJMSCorrelationID("order 17");
      Message binary = jms.createMessage();
      binary.setJMSCorrelationIDAsBytes(new byte[] {0, -1});
      jms.createProducer().send(queue(jms), text).send(queue(jms), binary);

      Enumeration<?> browsed = jms.createBrowser(queue(jms)).getEnumeration();

      assertThat(text.getJMSCorrelationIDAsBytes()).isNull();
      assertThat(((Message) browsed.nextElement()).getJMSCorrelationIDAsBytes()).isNull();
      assertThat(((Message) browsed.nextElement()).getJMSCorrelationIDAsBytes())
          .containsExactly(0, -1);
    }
  }

  @Test
  void producersAndMessagesReturnTheDestinationsThatTheyWereGiven() throws JMSException {
    Queue foreign = () -> name;
    try (Connection connection = factory.createConnection();
        JMSContext jms = connect(null)) {
      MessageProducer producer = connection.createSession().createProducer(foreign);
      assertThat(producer.getDestination()).isSameAs(foreign);
      assertThat(jms.createProducer().setJMSReplyTo(foreign).getJMSReplyTo()).isSameAs(foreign);

      for (Message message :
          List.of(
              jms.createMessage(),
              jms.createTextMessage(),
              jms.createBytesMessage(),
              jms.createMapMessage(),
              jms.createObjectMessage(),
              jms.createStreamMessage())) {
        message.setJMSReplyTo(foreign);
        producer.send(message);

        assertThat(message.getJMSDestination()).isSameAs(foreign);
        assertThat(message.getJMSReplyTo()).isSameAs(foreign);
      }
    }
  }
}

package io.restante.test.amqp;

import static io.restante.queue.VerifiedSender.DEVICE_PROPERTY;
import static io.restante.queue.VerifiedSender.SENDER_PROPERTY;
import static io.restante.test.queue.ForwardedReports.FORGED;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.TestServer;
import io.restante.test.queue.ForwardedReports;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.message.JmsMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each delivery over AMQP sets or removes the two properties of the verified sender. */
@Tag("slow")
class VerifiedSenderOverAmqpIT {
  private final TestDomain domain = TestDomain.newDomain();
  private final RestQueue queue = RestQueue.in(domain, Map.of());
  private final JMSContext jms = Jms.connect(domain, JMSContext.AUTO_ACKNOWLEDGE);
  private final Queue source = jms.createQueue(queue.name());

  @AfterEach
  void disconnect() {
    jms.close();
  }

  @Test
  void browserAndConsumerGetTheSenderButCannotPassItOn() throws JMSException {
    ForwardedReports reports = new ForwardedReports(queue, true);
    reports.deliver();
    Queue target = jms.createQueue(RestQueue.in(domain, Map.of()).name());
    String selector = SENDER_PROPERTY + " = '" + reports.principalId() + "'";

    assertThat(browse(source, selector)).hasSize(1);
    assertVerified(browse(source, null).getFirst(), reports);
    Message received = Jms.next(jms.createConsumer(source));
    assertVerified(received, reports);

    jms.createProducer().send(target, received);
    assertThat(browse(target, selector)).isEmpty();
    assertUnverified(Jms.next(jms.createConsumer(target)));
  }

  @Test
  void queueRemovesTheValuesOfAProducer() throws JMSException {
    sendForged(source);
    queue.enqueue("rest", Map.of("headers", FORGED)).expect(201);

    assertThat(browse(source, SENDER_PROPERTY + " IS NOT NULL")).isEmpty();
    List<Message> shown = browse(source, null);
    assertThat(shown).hasSize(2);
    assertThat(queue.receive(Map.of("maxMessages", 2)).expect(200).text())
        .contains("kept")
        .doesNotContainIgnoringCase("verified");
    sendForged(source);
    queue.enqueue("again", Map.of("headers", FORGED)).expect(201);
    JMSConsumer consumer = jms.createConsumer(source);
    shown.addAll(List.of(Jms.next(consumer), Jms.next(consumer)));

    for (Message message : shown) {
      assertOnlyOtherProperty(message);
    }
  }

  @Test
  void topicAndGroupRemoveTheValuesOfAProducer() throws JMSException {
    RestTopic events = RestTopic.in(domain, Map.of());
    RestGroup forged =
        RestGroup.of(events, Map.of("filter", Map.of("selector", SENDER_PROPERTY + " = 'boss'")));
    Topic topic = jms.createTopic(events.name());
    List<JMSConsumer> consumers =
        List.of(jms.createConsumer(topic), jms.createSharedDurableConsumer(topic, "shared"));

    sendForged(topic);
    events.publish("rest", Map.of("headers", FORGED)).expect(201);

    for (JMSConsumer consumer : consumers) {
      assertOnlyOtherProperty(Jms.next(consumer));
      assertOnlyOtherProperty(Jms.next(consumer));
    }
    assertThat(forged.lease(10)).isEmpty();
  }

  @Test
  void mailboxRemovesTheValuesOfAProducer() throws JMSException {
    try (JMSContext withPaths =
        new JmsConnectionFactory(
                "test", TestServer.adminToken(), "amqp://127.0.0.1:" + TestServer.amqpPort())
            .createContext()) {
      Queue mailbox = withPaths.createQueue(domain.mailbox().path());
      withPaths.createProducer().send(mailbox, forged(withPaths));

      assertUnverified(Jms.next(withPaths.createConsumer(mailbox)));
    }
  }

  private void sendForged(Destination target) throws JMSException {
    jms.createProducer().send(target, forged(jms));
  }

  /** Returns a message that has the reserved names as properties and as annotations. */
  private static Message forged(JMSContext jms) throws JMSException {
    JmsMessage message = (JmsMessage) jms.createTextMessage("text");
    for (Map.Entry<String, String> property : FORGED.entrySet()) {
      message.setStringProperty(property.getKey(), property.getValue());
      message.getFacade().setTracingAnnotation(property.getKey(), property.getValue());
    }
    return message;
  }

  private List<Message> browse(Queue from, String selector) throws JMSException {
    List<Message> messages = new ArrayList<>();
    try (QueueBrowser browser = jms.createBrowser(from, selector)) {
      for (Enumeration<?> all = browser.getEnumeration(); all.hasMoreElements(); ) {
        messages.add((Message) all.nextElement());
      }
    }
    return messages;
  }

  private static void assertVerified(Message message, ForwardedReports reports)
      throws JMSException {
    assertThat(message.getStringProperty(SENDER_PROPERTY)).isEqualTo(reports.principalId());
    assertThat(message.getStringProperty(DEVICE_PROPERTY)).isEqualTo(reports.device());
  }

  private static void assertUnverified(Message message) throws JMSException {
    assertThat(message.propertyExists(SENDER_PROPERTY)).isFalse();
    assertThat(message.propertyExists(DEVICE_PROPERTY)).isFalse();
  }

  private static void assertOnlyOtherProperty(Message message) throws JMSException {
    assertUnverified(message);
    assertThat(message.getStringProperty("other")).isEqualTo("kept");
  }
}

package io.restante.test.amqp;

import static io.restante.test.request.OutdatedEntries.outdated;
import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.RestResource;
import io.restante.test.fixture.TestDomain;
import io.restante.test.group.RestGroup;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.queue.RestQueue;
import io.restante.test.topic.RestTopic;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Links find a resource whose name the node still caches for a deleted one. */
@Tag("slow")
class RecreatedOverAmqpIT {
  private final TestDomain domain = TestDomain.newDomain();
  private final RestQueue queue = RestQueue.in(domain, Map.of());
  private final RestTopic topic = RestTopic.in(domain, Map.of());
  private final RestMailbox mailbox = domain.mailbox();
  private Connection connection;
  private Session session;

  @BeforeEach
  void connect() throws JMSException {
    JmsConnectionFactory factory = Jms.factory(Jms.Transport.TCP, domain, TestServer.adminToken());
    factory.setQueuePrefix(null);
    connection = factory.createConnection();
    connection.start();
    session = connection.createSession();
  }

  @AfterEach
  void disconnect() throws JMSException {
    connection.close();
  }

  @Test
  void producersAttachAndSend() throws JMSException {
    sendTwice(() -> outdated(queue));
    sendTwice(() -> outdated(topic));
    sendTwice(() -> outdated(mailbox));

    assertThat(queue.drain()).hasSize(2);
    assertThat(topic.readAll(5)).hasSize(2);
    assertThat(mailbox.count()).isEqualTo(2);
  }

  @Test
  void transactionCommits() throws JMSException {
    Session transacted = connection.createSession(Session.SESSION_TRANSACTED);
    MessageProducer producer = transacted.createProducer(address(queue));
    outdated(queue);

    producer.send(transacted.createTextMessage("text"));
    transacted.commit();

    assertThat(queue.drain()).hasSize(1);
  }

  @Test
  void consumersAndBrowsersAttach() throws JMSException {
    RestGroup group = RestGroup.of(topic, Map.of());
    queue.enqueue("m").expect(201);
    mailbox.submit("m").expect(201);

    Enumeration<?> browsed = session.createBrowser(address(outdated(queue))).getEnumeration();
    assertThat(Collections.list(browsed)).hasSize(1);
    requireMessage(session.createConsumer(address(outdated(queue))));
    requireMessage(session.createConsumer(address(outdated(mailbox))));
    MessageConsumer ofTopic = session.createConsumer(session.createTopic(outdated(topic).name()));
    topic.publish("e").expect(201);
    requireMessage(ofTopic);
    requireMessage(session.createConsumer(address(outdated(group))));
  }

  /** The entry is outdated when the link attaches, and again before the second send. */
  private void sendTwice(Supplier<RestResource<?>> outdated) throws JMSException {
    MessageProducer producer = session.createProducer(address(outdated.get()));
    producer.send(session.createBytesMessage());
    var unused = outdated.get();
    producer.send(session.createBytesMessage());
  }

  private Queue address(RestResource<?> resource) throws JMSException {
    return session.createQueue(resource.path());
  }

  private static void requireMessage(MessageConsumer consumer) throws JMSException {
    Message message = consumer.receive(Jms.WAIT_MILLIS);
    assertThat(message).isNotNull();
    consumer.close();
  }
}

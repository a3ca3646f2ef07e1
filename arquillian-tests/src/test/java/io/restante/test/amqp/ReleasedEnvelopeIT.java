package io.restante.test.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.encryption.StoredBodies;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.mailbox.RestMailbox;
import io.restante.test.webhook.EventStream;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import java.util.List;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Receivers that are connected, and have passed an envelope when it leaves the quarantine. */
@Tag("slow")
class ReleasedEnvelopeIT {
  private final RestMailbox mailbox = TestDomain.newDomain().mailbox();

  @BeforeEach
  void quarantineTheSecondEnvelope() {
    mailbox.submitAll(List.of("m1", "m2", "m3"));
    StoredBodies.of(mailbox).flip(2, 20);
    mailbox.quarantine(2).expect(200);
    StoredBodies.of(mailbox).flipQuarantined(2, 20);
  }

  @Test
  void linkGetsItAndNoOtherEnvelopeAgain() throws JMSException {
    JmsConnectionFactory factory =
        new JmsConnectionFactory(
            "test", TestServer.adminToken(), "amqp://127.0.0.1:" + TestServer.amqpPort());
    try (JMSContext jms = factory.createContext(JMSContext.CLIENT_ACKNOWLEDGE)) {
      JMSConsumer consumer = jms.createConsumer(jms.createQueue(mailbox.path()));
      assertThat(Jms.next(consumer).getJMSMessageID()).endsWith("m1");
      assertThat(Jms.next(consumer).getJMSMessageID()).endsWith("m3");

      mailbox.release(2).expect(204);

      assertThat(Jms.next(consumer).getJMSMessageID()).endsWith("m2");
      mailbox.submit("m4").expect(201);
      assertThat(Jms.next(consumer).getJMSMessageID()).endsWith("m4");
    }
  }

  @Test
  void streamWithoutContentAnnouncesIt() {
    try (EventStream stream =
        EventStream.open(TestServer.baseUri(), mailbox.path(), TestServer.adminToken())) {
      stream.awaitMails(1);

      mailbox.release(2).expect(204);

      stream.awaitMails(2);
      assertThat(mailbox.pendingIds()).containsExactly("m1", "m2", "m3");
    }
  }
}

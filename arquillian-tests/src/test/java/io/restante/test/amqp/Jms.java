package io.restante.test.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.TestServer;
import io.restante.test.proxy.TestCertificate;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import org.apache.qpid.jms.JmsConnectionFactory;

/**
 * Qpid JMS as a client of the shared server. Names of queues and topics are those of one domain.
 */
final class Jms {
  static final long WAIT_MILLIS = 20_000;

  /** The ways to the server. */
  enum Transport {
    WEBSOCKET,
    TCP,
    TLS;

    String uri() {
      return switch (this) {
        case WEBSOCKET ->
            "amqpws://127.0.0.1:" + TestServer.rootUri().getPort() + "/restante/amqp?";
        case TCP -> "amqp://127.0.0.1:" + TestServer.amqpPort() + "?";
        case TLS ->
            "amqps://localhost:%d?transport.trustStoreLocation=%s&transport.trustStorePassword=%s&"
                .formatted(
                    TestServer.amqpTlsPort(),
                    TestServer.certificate().keystore(),
                    TestCertificate.PASSWORD);
      };
    }
  }

  private Jms() {}

  /**
   * @param options of the URI, such as {@code jms.prefetchPolicy.all=1}
   */
  static JmsConnectionFactory factory(
      Transport transport, TestDomain domain, String token, String... options) {
    String uri = transport.uri() + String.join("&", options);
    JmsConnectionFactory factory =
        new JmsConnectionFactory("test", token, uri.replaceFirst("[?&]$", ""));
    factory.setQueuePrefix("/domains/" + domain.domain() + "/queues/");
    factory.setTopicPrefix("/domains/" + domain.domain() + "/topics/");
    factory.setRequestTimeout(WAIT_MILLIS);
    factory.setSendTimeout(WAIT_MILLIS);
    return factory;
  }

  /** Connects over TCP as the administrator. */
  static JMSContext connect(TestDomain domain, int mode, String... options) {
    return factory(Transport.TCP, domain, TestServer.adminToken(), options).createContext(mode);
  }

  /** Returns the next message. Fails if none comes. */
  static Message next(JMSConsumer consumer) {
    Message message = consumer.receive(WAIT_MILLIS);
    assertThat(message).as("the next message").isNotNull();
    return message;
  }

  static String nextText(JMSConsumer consumer) throws JMSException {
    return next(consumer).getBody(String.class);
  }
}

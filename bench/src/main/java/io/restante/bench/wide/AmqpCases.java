package io.restante.bench.wide;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.restante.bench.Servers;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.QueueBrowser;
import java.util.Collections;
import java.util.Enumeration;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.qpid.jms.JmsConnectionFactory;

/** The cases of AMQP, with Qpid JMS. A resource is a path such as {@code queues/q}. */
final class AmqpCases {
  private static final long RECEIVE_MILLIS = 10_000;

  private AmqpCases() {}

  private static JMSContext connect(CaseTrial trial, int mode) {
    Servers servers = trial.servers();
    String url = "amqp://127.0.0.1:" + servers.amqpPort();
    return trial.open(new JmsConnectionFactory("bench", servers.token(), url).createContext(mode));
  }

  private static String address(CaseTrial trial, String resource) {
    return "/domains/" + trial.domain() + "/" + resource;
  }

  /** Returns the steps that send in transactions of 100 messages. */
  static Consumer<CaseTrial> send(Consumer<CaseTrial> input, String resource) {
    return input.andThen(
        trial -> {
          JMSContext jms = connect(trial, JMSContext.SESSION_TRANSACTED);
          Destination target = jms.createQueue(address(trial, resource));
          JMSProducer producer = jms.createProducer();
          trial.time(
              () ->
                  trial.batches(
                      _ -> trial.text().getBytes(UTF_8),
                      bodies -> {
                        bodies.forEach(body -> producer.send(target, body));
                        jms.commit();
                      }));
        });
  }

  static void sendOne(CaseTrial trial) {
    QueueCases.create(trial);
    JMSContext jms = connect(trial, JMSContext.AUTO_ACKNOWLEDGE);
    Destination target = jms.createQueue(address(trial, QueueCases.QUEUE));
    JMSProducer producer = jms.createProducer();
    trial.time(
        () -> IntStream.range(0, trial.size()).forEach(_ -> producer.send(target, trial.text())));
  }

  /** Returns the steps that receive, and acknowledge 100 messages at a time. */
  static Consumer<CaseTrial> receive(Consumer<CaseTrial> input, String resource) {
    return input.andThen(trial -> timeReceive(trial, resource, null, trial.size()));
  }

  static void select(CaseTrial trial) {
    QueueCases.fill(trial);
    timeReceive(trial, QueueCases.QUEUE, MessageSource.SELECTOR, MessageSource.matches(trial));
  }

  private static void timeReceive(CaseTrial trial, String resource, String selector, int count) {
    // A transaction cannot acknowledge envelopes.
    boolean isTransacted = !resource.equals(MailboxCases.MAILBOX);
    JMSContext jms =
        connect(
            trial, isTransacted ? JMSContext.SESSION_TRANSACTED : JMSContext.CLIENT_ACKNOWLEDGE);
    Runnable settle = isTransacted ? jms::commit : jms::acknowledge;
    Destination source = jms.createQueue(address(trial, resource));
    trial.time(
        count,
        () -> {
          try (JMSConsumer consumer = jms.createConsumer(source, selector)) {
            for (int received = 1; received <= count; received++) {
              if (consumer.receive(RECEIVE_MILLIS) == null) {
                CaseTrial.expect(count, received - 1);
              }
              if (received % CaseTrial.BATCH == 0 || received == count) {
                settle.run();
              }
            }
            if (!isTransacted) {
              trial.await(resource, "pendingCount", 0);
            }
          }
        });
  }

  static void browse(CaseTrial trial) {
    QueueCases.fill(trial);
    JMSContext jms = connect(trial, JMSContext.AUTO_ACKNOWLEDGE);
    String queue = address(trial, QueueCases.QUEUE);
    trial.time(
        () -> {
          try (QueueBrowser browser = jms.createBrowser(jms.createQueue(queue))) {
            Enumeration<?> messages = browser.getEnumeration();
            CaseTrial.expect(trial.size(), Collections.list(messages).size());
          } catch (JMSException e) {
            throw new IllegalStateException(e);
          }
        });
  }
}

package io.restante.test.inbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.inbox.Inbox;
import io.restante.inbox.InboxMessage;
import io.restante.inbox.InboxRecord;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import io.restante.test.shop.Bookings;
import io.restante.test.shop.OrderFailures;
import io.restante.test.shop.ShopArchive;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import java.time.Duration;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Guarded beans whose queues have the default redelivery settings of WildFly or of Restante. The
 * broker must not move a message to its dead-letter queue only because other deliveries of this
 * message were in progress.
 */
@ExtendWith(ArquillianExtension.class)
@Tag("slow")
class InboxRedeliveryIT {

  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final InboxScope ORDERS = InboxScope.of("orders");
  private static final int COPIES = 1_000;
  private static final int POISON = 200;

  private final String order = "order-" + UUID.randomUUID();

  @EJB(lookup = Inbox.JNDI_NAME)
  private Inbox inbox;

  @EJB private Bookings bookings;
  @EJB private OrderFailures trouble;

  @Resource(lookup = "java:/ConnectionFactory")
  private ConnectionFactory factory;

  @Resource(lookup = "java:global/shop/express")
  private Queue withSettingsOfWildFly;

  @Resource(lookup = "java:global/shop/parcels")
  private Queue withSettingsOfRestante;

  @Resource(lookup = "java:/jms/queue/DLQ")
  private Queue deadLettersOfWildFly;

  @Resource(lookup = "java:/jms/queue/restante.dlq")
  private Queue deadLettersOfRestante;

  @Deployment
  static WebArchive deployment() {
    return ShopArchive.with(InboxRedeliveryIT.class, ServerFigures.class);
  }

  @AfterEach
  void removeDeadLetters() throws JMSException {
    int letters = deadLetters();
    try (JMSContext context = factory.createContext();
        JMSConsumer consumer =
            context.createConsumer(deadLettersOfWildFly, "orderId LIKE '" + order + "%'")) {
      for (int i = 0; i < letters; i++) {
        assertThat(consumer.receive(LIMIT.toMillis())).isNotNull();
      }
    }
  }

  @Test
  void copiesOfAMessageAreAcknowledgedAndHandledOnce() throws JMSException {
    send(withSettingsOfWildFly, Collections.nCopies(COPIES, order), "");
    send(withSettingsOfRestante, Collections.nCopies(COPIES, order), "");
    awaitEmpty();

    assertThat(deadLetters()).isZero();
    assertThat(trouble.runs(order)).isEqualTo(1);
    assertThat(bookings.count(order)).isEqualTo(1);
  }

  @Test
  void copiesOfADeadMessageAreDeadLettersAndNotHandled() throws JMSException {
    inbox.fail(ORDERS, InboxMessage.of(order, "order"), new Exception(), 1);

    send(withSettingsOfWildFly, Collections.nCopies(POISON, order), "");
    awaitEmpty();

    assertThat(deadLetters()).isEqualTo(POISON);
    assertThat(trouble.runs(order)).isZero();
  }

  @Test
  void beanKeepsItsLimitOfAttemptsIfTheBrokerRedeliversWithoutAPause() throws JMSException {
    List<String> orders = IntStream.range(0, POISON).mapToObj(i -> order + "-" + i).toList();

    send(withSettingsOfWildFly, orders, "always");
    awaitEmpty();

    assertThat(deadLetters()).isEqualTo(POISON);
    assertThat(orders).extracting(trouble::runs).containsOnly(3);
    assertThat(orders).extracting(this::found).extracting(InboxRecord::attempts).containsOnly(3);
    assertThat(orders).extracting(this::found).allMatch(record -> record.deadAt() != null);
  }

  private InboxRecord found(String wanted) {
    return inbox.find(ORDERS, new MessageId(wanted)).orElseThrow();
  }

  private void send(Queue queue, List<String> orders, String kind) throws JMSException {
    try (JMSContext context = factory.createContext(JMSContext.SESSION_TRANSACTED)) {
      JMSProducer producer = context.createProducer();
      for (String wanted : orders) {
        Message message = context.createMessage();
        message.setStringProperty("orderId", wanted);
        message.setStringProperty("trouble", kind);
        producer.send(queue, message);
      }
      context.commit();
    }
  }

  /**
   * Waits until both queues are empty. Messages in delivery, and messages that wait for their next
   * delivery, count, too.
   */
  private static void awaitEmpty() {
    for (String queue : List.of(ServerFigures.EXPRESS, ServerFigures.PARCELS)) {
      Awaitility.await().atMost(LIMIT).until(() -> ServerFigures.count(queue, "messageCount") == 0);
    }
  }

  /** Returns how many messages of this test are in the dead-letter queues of the broker. */
  private int deadLetters() throws JMSException {
    int found = 0;
    try (JMSContext context = factory.createContext()) {
      for (Queue queue : List.of(deadLettersOfWildFly, deadLettersOfRestante)) {
        try (QueueBrowser browser = context.createBrowser(queue, "orderId LIKE '" + order + "%'")) {
          for (Enumeration<?> given = browser.getEnumeration(); given.hasMoreElements(); found++) {
            given.nextElement();
          }
        }
      }
    }
    return found;
  }
}

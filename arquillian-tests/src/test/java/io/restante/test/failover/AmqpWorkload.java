package io.restante.test.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.restante.test.durability.Clients;
import io.restante.test.durability.Retries;
import io.restante.test.durability.Workload;
import io.restante.test.fixture.TestDomain;
import io.restante.test.harness.OwnServer;
import io.restante.test.harness.Pace;
import io.restante.test.queue.QueueBooks;
import io.restante.test.queue.RestQueue;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TransactionRolledBackException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.apache.qpid.jms.JmsTransactionInDoubtException;

/**
 * Eight clients of Qpid JMS with failover. Three send orders, three turn each order into a shipment
 * in a transaction, and two receive the shipments. Afterwards, each order was stored once and has
 * one shipment. The workload also cuts its own connections, so that answers are lost.
 */
public final class AmqpWorkload implements Workload {
  /** The short leases let the messages of a killed node return soon. */
  private static final Map<String, ?> POLICY =
      Map.of("maxAttempts", 1_000, "maxLeaseSeconds", 4, "retryBaseMillis", 1, "retryMaxMillis", 1);

  private static final Duration HURRY = Duration.ofSeconds(1);

  /** How long a node repeats a send while the database is unavailable. */
  private static final Duration NODE_TIMEOUT = Duration.ofSeconds(30);

  private static final int ACKED = 3;
  private static final long RECEIVE_MILLIS = 250;
  private static final int SHIPMENTS_BEFORE_A_FAULT = 10;

  /** With this many orders under way, the senders pause. */
  private static final int BACKLOG = 20;

  private final OwnServer own;
  private final RestQueue orders;
  private final RestQueue shipping;
  private final String token;
  private final List<Relay> relays = new ArrayList<>();
  private final Queue<Connection> connections = new ConcurrentLinkedQueue<>();
  private final Clients senders = new Clients();
  private final Clients receivers = new Clients();
  private final AtomicInteger numbers = new AtomicInteger();

  /** The orders whose send or commit has returned. */
  private final Set<String> sent = ConcurrentHashMap.newKeySet();

  /** The orders of each send or transaction whose outcome is unknown. */
  private final Queue<List<String>> inDoubt = new ConcurrentLinkedQueue<>();

  /** An order is added each time that a commit with its shipment returns. */
  private final Queue<String> shipped = new ConcurrentLinkedQueue<>();

  /** For each order, the message ids of its received shipments. */
  private final Map<String, Set<String>> shipments = new ConcurrentHashMap<>();

  /** Until this time, the senders work without pauses, so that a fault meets transfers. */
  private volatile long hurryUntil = System.nanoTime();

  private enum Outcome {
    COMMITTED,
    ROLLED_BACK,
    IN_DOUBT
  }

  private interface Step {
    void run() throws JMSException;
  }

  private interface Role {
    Step prepare(Session session) throws JMSException;
  }

  public AmqpWorkload(OwnServer own) {
    this.own = own;
    TestDomain domain = TestDomain.newDomain(own.admin(0));
    orders = RestQueue.in(domain, POLICY);
    shipping = RestQueue.in(domain, POLICY);
    token = domain.principalWith("queue:enqueue", "queue:consume").token();
  }

  @Override
  public void start() throws IOException {
    for (int node = 0; node < own.size(); node++) {
      Relay relay = new Relay();
      relays.add(relay);
      relay.redirect(own.node(node).httpPort());
    }
    start(senders, 0, Session.AUTO_ACKNOWLEDGE, this::sender);
    start(senders, 1, Session.AUTO_ACKNOWLEDGE, this::sender);
    start(senders, 0, Session.SESSION_TRANSACTED, this::transactedSender);
    start(receivers, 1, Session.SESSION_TRANSACTED, this::shipper);
    start(receivers, 0, Session.SESSION_TRANSACTED, this::shipper);
    start(receivers, 1, Session.SESSION_TRANSACTED, this::shipper);
    start(receivers, 0, Session.AUTO_ACKNOWLEDGE, this::receiver);
    start(receivers, 1, Session.SESSION_TRANSACTED, this::receiver);
  }

  /** Also cuts each connection at the next answer of its node, and waits for new shipments. */
  @Override
  public void awaitProgress() {
    awaitShipments();
    relays.forEach(Relay::cutAnswers);
    awaitShipments();
  }

  private void awaitShipments() {
    int enough = numbers.get() + SHIPMENTS_BEFORE_A_FAULT;
    receivers.await(
        () -> {
          hurryUntil = System.nanoTime() + HURRY.toNanos();
          return senders.haveFailed()
              || shipments.keySet().stream().anyMatch(order -> Integer.parseInt(order) > enough);
        });
    senders.requireNoFailure();
  }

  @Override
  public void verify() throws SQLException {
    senders.finish();
    receivers.await(() -> isEmpty(orders) && isEmpty(shipping));
    receivers.finish();

    Set<String> arrived = shipments.keySet();
    List<String> stored = new ArrayList<>(sent);
    inDoubt.stream().filter(all -> !Collections.disjoint(all, arrived)).forEach(stored::addAll);
    System.out.printf(
        "AMQP: %d of %d orders stored. Committed without an answer: %d orders, %d shipments%n",
        stored.size(), numbers.get(), stored.size() - sent.size(), stored.size() - shipped.size());
    assertThat(arrived).as("orders with a shipment").hasSameElementsAs(stored);
    assertThat(shipments).allSatisfy((order, ids) -> assertThat(ids).as(order).hasSize(1));
    assertThat(shipped).doesNotHaveDuplicates();
    try (java.sql.Connection database = own.openDatabase()) {
      for (RestQueue queue : List.of(orders, shipping)) {
        QueueBooks rows = new QueueBooks(database, queue);
        rows.requireRight();
        assertThat(rows.count(ACKED)).as("messages of %s", queue).isEqualTo(stored.size());
      }
    }
  }

  private static boolean isEmpty(RestQueue queue) {
    return Retries.untilSuccess(queue::get).json().required("storedMessages").asLong() == 0;
  }

  @Override
  public void close() {
    senders.close();
    receivers.close();
    try {
      for (Connection connection : connections) {
        connection.close();
      }
      for (Relay relay : relays) {
        relay.close();
      }
    } catch (JMSException failure) {
      throw new IllegalStateException(failure);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /**
   * Failover hides a lost connection from a send. So an exception fails the test, unless the node
   * has given up after its whole time without a database. That order is in doubt, because failover
   * may have sent an earlier copy to the other node.
   */
  private Step sender(Session session) throws JMSException {
    MessageProducer producer = session.createProducer(session.createQueue(orders.path()));
    return () -> {
      if (maySend()) {
        String order = nextOrder();
        long begin = System.nanoTime();
        try {
          producer.send(session.createTextMessage(order));
          sent.add(order);
        } catch (JMSException failure) {
          Duration waited = Duration.ofNanos(System.nanoTime() - begin);
          if (waited.compareTo(NODE_TIMEOUT) < 0) {
            throw failure;
          }
          System.out.printf(
              "%s A send was rejected after %s: %s%n", Instant.now(), waited, failure);
          inDoubt.add(List.of(order));
        }
      }
    };
  }

  private Step transactedSender(Session session) throws JMSException {
    MessageProducer producer = session.createProducer(session.createQueue(orders.path()));
    return () -> {
      if (maySend()) {
        List<String> both = List.of(nextOrder(), nextOrder());
        for (String order : both) {
          producer.send(session.createTextMessage(order));
        }
        Outcome outcome = commit(session);
        if (outcome == Outcome.COMMITTED) {
          sent.addAll(both);
          return;
        }
        if (outcome == Outcome.IN_DOUBT) {
          inDoubt.add(both);
        }
        // Without a connection, each commit fails at once.
        Pace.idle();
      }
    };
  }

  /** Each shipment has a new message id, so only the transaction prevents a second one. */
  private Step shipper(Session session) throws JMSException {
    MessageConsumer consumer = session.createConsumer(session.createQueue(orders.path()));
    MessageProducer producer = session.createProducer(session.createQueue(shipping.path()));
    return () -> {
      Message message = consumer.receive(RECEIVE_MILLIS);
      if (message != null) {
        String order = message.getBody(String.class);
        producer.send(session.createTextMessage(order));
        if (commit(session) == Outcome.COMMITTED) {
          shipped.add(order);
        }
      }
    };
  }

  private Step receiver(Session session) throws JMSException {
    MessageConsumer consumer = session.createConsumer(session.createQueue(shipping.path()));
    return () -> {
      Message message = consumer.receive(RECEIVE_MILLIS);
      if (message != null) {
        shipments
            .computeIfAbsent(message.getBody(String.class), order -> ConcurrentHashMap.newKeySet())
            .add(message.getJMSMessageID());
        if (session.getTransacted()) {
          commit(session);
        }
      }
    };
  }

  private boolean maySend() {
    boolean hasRoom = sent.size() - shipments.size() < BACKLOG;
    if (System.nanoTime() - hurryUntil > 0 || !hasRoom) {
      Pace.idle();
    }
    return hasRoom;
  }

  private String nextOrder() {
    return Integer.toString(numbers.incrementAndGet());
  }

  private static Outcome commit(Session session) throws JMSException {
    try {
      session.commit();
      return Outcome.COMMITTED;
    } catch (TransactionRolledBackException failure) {
      // Qpid JMS also reports a rollback if the commit was sent and only its answer is lost.
      boolean unanswered = failure.getMessage().startsWith("Commit failed, connection offline");
      return unanswered ? Outcome.IN_DOUBT : Outcome.ROLLED_BACK;
    } catch (JmsTransactionInDoubtException unknown) {
      return Outcome.IN_DOUBT;
    }
  }

  private void start(Clients clients, int firstNode, int mode, Role role) {
    JmsConnectionFactory factory = new JmsConnectionFactory("test", token, uri(firstNode));
    clients.start(
        () -> {
          try {
            Connection connection = factory.createConnection();
            connections.add(connection);
            connection.start();
            Step step = role.prepare(connection.createSession(mode));
            while (clients.areRunning()) {
              step.run();
            }
          } catch (JMSException failure) {
            throw new IllegalStateException(failure);
          }
        });
  }

  private String uri(int firstNode) {
    List<Relay> ordered = new ArrayList<>(relays);
    Collections.rotate(ordered, -firstNode);
    return ordered.stream()
        .map(relay -> "amqpws://" + relay.address() + "/restante/amqp")
        .collect(Collectors.joining(",", "failover:(", ")?failover.maxReconnectDelay=1000"));
  }
}

package io.restante.test.decision.ledger;

import io.restante.test.jms.scripted.Gates;
import io.restante.test.jms.scripted.LastSynchronization;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** Runs steps such as {@code row Shop a;send out a} in the thread's transaction. */
@SuppressWarnings("BanJNDI") // The tests choose the names.
final class Script {
  /** The connection that outlives the transaction. */
  static final ScopedValue<Connection> KEPT = ScopedValue.newInstance();

  private final List<String> received = new ArrayList<>();
  private final TransactionSynchronizationRegistry registry;
  private final JMSContext jms;

  private Script(JMSContext jms) throws NamingException {
    this.registry = InitialContext.doLookup("java:comp/TransactionSynchronizationRegistry");
    this.jms = jms;
  }

  /** Returns the texts that it has received. */
  static List<String> run(String steps) throws NamingException, SQLException, JMSException {
    ConnectionFactory factory = factory();
    try (JMSContext jms =
        steps.startsWith("as ")
            ? factory.createContext(steps.split("[ ;]", 3)[1], "")
            : factory.createContext()) {
      Script script = new Script(jms);
      script.runAll(steps);
      return script.received;
    }
  }

  static ConnectionFactory factory() throws NamingException {
    return InitialContext.doLookup(
        System.getProperty("ledger.factory", "java:/restante/ConnectionFactory"));
  }

  private void runAll(String steps) throws NamingException, SQLException, JMSException {
    for (String step : steps.split(";", -1)) {
      String[] words = step.split(" ", 3);
      switch (words[0]) {
        case "as" -> {}
        case "row" -> sql(words[1], "INSERT INTO entry (text) VALUES ('" + words[2] + "')");
        case "sql" -> sql(words[1], words[2]);
        case "kept" -> sql(KEPT.get(), step.split(" ", 2)[1]);
        case "hidden" -> hidden(words[1], words[2]);
        case "caught" -> caught(words[1], words[2]);
        case "caughtLate" -> last(() -> caught(words[1], words[2]), () -> {});
        case "user" -> datasource(words[1]).getConnection(words[2], "other").close();
        case "send" -> send(words[1], words[2].split(" ", -1));
        case "inbox" -> SessionBeans.complete(words[1]);
        case "find" -> SessionBeans.find(words[1]);
        case "enqueue" -> SessionBeans.enqueue(words[1], words[2].split(" ", 2));
        case "submit" -> SessionBeans.submit(words[1], words[2].split(" ", -1));
        case "artemis" -> sendToArtemis(words[1]);
        case "showId" -> showId(words[1]);
        case "receive" -> receive(words[1]);
        case "handle" -> runAll(receive(words[1]));
        case "apart" ->
            InitialContext.<NewTransaction>doLookup("java:module/NewTransaction")
                .run(step.split(" ", 2)[1].replace('|', ';'));
        case "open" -> Gates.pass(words[1]);
        case "prepared" -> last(() -> Gates.pass(words[1]), () -> {});
        case "ended" -> last(() -> {}, () -> Gates.pass(words[1]));
        case "work" -> last(() -> work(words[1]), () -> {});
        case "idle" -> work(words[1]);
        case "fail" -> last(registry::setRollbackOnly, () -> {});
        case "decide" -> last(() -> decide(words[1]), () -> {});
        default -> throw new IllegalArgumentException(step);
      }
    }
  }

  private static void work(String millis) {
    long end = System.nanoTime() + Long.parseLong(millis) * 1_000_000;
    while (end - System.nanoTime() > 0) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }

  /** Shows what it has received in the name of its gate. */
  private void decide(String name) {
    Gates.pass(name + "=" + String.join(",", received));
    if (LedgerServlet.ABORTED.contains(name)) {
      registry.setRollbackOnly();
    }
  }

  static DataSource datasource(String name) throws NamingException {
    return InitialContext.doLookup(
        name.startsWith("java:") ? name : "java:jboss/datasources/" + name);
  }

  private static void caught(String datasource, String failingSql) {
    try {
      sql(datasource, failingSql);
    } catch (NamingException | SQLException expected) {
      return;
    }
    throw new IllegalStateException("The statement has not failed.");
  }

  /** Fails without a trace of the SQL error. */
  @SuppressWarnings("UnusedException")
  private static void hidden(String datasource, String sql) {
    try {
      sql(datasource, sql);
    } catch (NamingException | SQLException cause) {
      throw new IllegalStateException("The booking has failed.");
    }
  }

  private static void sql(String datasource, String sql) throws NamingException, SQLException {
    try (Connection connection = datasource(datasource).getConnection()) {
      sql(connection, sql);
    }
  }

  private static void sql(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /**
   * @param words the text, and options such as {@code times=3} or {@code JMSXGroupID=k}
   */
  private void send(String target, String[] words) {
    Map<String, String> options = new HashMap<>();
    Stream.of(words)
        .skip(1)
        .map(word -> word.split("=", 2))
        .forEach(pair -> options.put(pair[0], pair[1]));
    JMSProducer producer =
        jms.createProducer()
            .setTimeToLive(Long.parseLong(options.getOrDefault("ttl", "0")))
            .setPriority(Integer.parseInt(options.getOrDefault("priority", "4")));
    options.forEach(producer::setProperty);
    String text = words[0].repeat(Integer.parseInt(options.getOrDefault("repeat", "1")));
    for (int i = Integer.parseInt(options.getOrDefault("times", "1")); i > 0; i--) {
      producer.send(jms.createQueue(target), text);
    }
  }

  private static void sendToArtemis(String queue) throws NamingException {
    try (JMSContext artemis =
        InitialContext.<ConnectionFactory>doLookup("java:/JmsXA").createContext()) {
      artemis.createProducer().send(artemis.createQueue(queue), queue);
    }
  }

  /** Sends a message, and waits at a gate with its generated id. */
  private void showId(String target) throws JMSException {
    Message message = jms.createTextMessage("generated");
    jms.createProducer().send(jms.createQueue(target), message);
    Gates.pass(message.getJMSMessageID());
  }

  private String receive(String source) throws JMSException {
    try (JMSConsumer consumer = jms.createConsumer(jms.createQueue(source))) {
      Message message = consumer.receive(30_000);
      received.add(message.getBody(String.class));
      return message.getBody(String.class);
    }
  }

  /**
   * Runs one task after Restante's preparation, and one after the commit, before Restante learns of
   * it.
   */
  private void last(Runnable before, Runnable after) {
    LastSynchronization.register(registry, before, after);
  }
}

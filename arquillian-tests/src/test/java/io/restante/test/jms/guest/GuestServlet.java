package io.restante.test.jms.guest;

import io.restante.test.jms.scripted.Gates;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;

/**
 * Each line of a POST is one transaction on its own thread: a text and actions, with {@code |}
 * between them. Each line of the answer has the results of the actions, and the outcome.
 */
@WebServlet("/*")
public class GuestServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  private static final String SESSION =
      """
      SELECT CONCAT_WS(' ', DATABASE(), @@sql_mode, @@time_zone, @@tx_isolation, @@tx_read_only,
        @@innodb_lock_wait_timeout, @@character_set_client, @@collation_connection,
        @@sql_select_limit, @@foreign_key_checks, @@max_statement_time, @@autocommit, @left,
        IS_USED_LOCK(CONCAT('lock', CONNECTION_ID())))
      """;

  @Resource(lookup = "java:/JmsXA")
  private transient ConnectionFactory factory;

  @Resource(lookup = "java:app/jms/apart")
  private transient ConnectionFactory apart;

  @Resource(lookup = "java:/restante/LocalConnectionFactory")
  private transient ConnectionFactory local;

  @Resource(lookup = "java:/queue/guest")
  private transient Queue usual;

  @Resource(lookup = "java:/queue/guestHangs")
  private transient Queue ofBean;

  @Resource(lookup = "java:jboss/datasources/RestanteDS")
  private transient DataSource database;

  @Resource private transient UserTransaction transaction;
  @Resource private transient ManagedThreadFactory threads;

  /** Shows the gates, opens one, or takes all messages that a selector matches. */
  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    List<String> lines = new ArrayList<>();
    switch (request.getPathInfo()) {
      case "/waiting" -> lines.addAll(Gates.waiting());
      case "/open" -> Gates.open(request.getParameter("name"));
      default -> lines.addAll(take(request.getParameter("selector")));
    }
    response.getWriter().print(String.join("\n", lines));
  }

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    List<CompletableFuture<String>> outcomes =
        request
            .getReader()
            .lines()
            .map(line -> List.of(line.split("\\|", 0)))
            .map(
                words ->
                    CompletableFuture.supplyAsync(
                        () -> run(words.get(0), words.subList(1, words.size())),
                        task -> threads.newThread(task).start()))
            .toList();
    response
        .getWriter()
        .print(String.join("\n", outcomes.stream().map(CompletableFuture::join).toList()));
  }

  private List<String> take(String selector) {
    List<String> texts = new ArrayList<>();
    try (JMSContext jms = factory.createContext();
        JMSConsumer consumer = jms.createConsumer(usual, selector)) {
      for (String text = consumer.receiveBody(String.class, 500);
          text != null;
          text = consumer.receiveBody(String.class, 500)) {
        texts.add(text);
      }
    }
    return texts;
  }

  private String run(String text, List<String> actions) {
    List<String> results = new ArrayList<>();
    try {
      transaction.setTransactionTimeout(actions.contains("timeout") ? 1 : 0);
      transaction.begin();
      try {
        for (String action : actions) {
          String[] words = (action + ":").split(":", 2);
          act(text, words[0], words[1].replaceFirst(":$", ""), results);
        }
      } catch (Exception failure) {
        transaction.rollback();
        throw failure;
      }
      transaction.commit();
      results.add("COMMITTED");
    } catch (Exception failure) {
      log("The transaction " + text + " has failed: " + failure);
      results.add(failure.getClass().getSimpleName());
    }
    return String.join("|", results);
  }

  private void act(String text, String action, String argument, List<String> results)
      throws SQLException, JMSException, SystemException {
    switch (action) {
      case "send" -> send(factory, text, argument);
      case "sendApart" -> send(apart, text, "");
      case "commitLocally" -> commitLocally(text, argument);
      case "sendLater" -> sendLater(text);
      case "sendToBean" -> sendToBean(text);
      case "commitSession" -> commitSession(results);
      case "gate" -> Gates.pass(text);
      case "work" -> LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
      case "rollback" -> transaction.setRollbackOnly();
      case "timeout" -> {
        while (transaction.getStatus() == Status.STATUS_ACTIVE) {
          LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        }
      }
      default -> {
        try (Connection connection = database.getConnection()) {
          useDatabase(connection, text, action, argument, results);
        }
      }
    }
  }

  private static void useDatabase(
      Connection connection, String text, String action, String argument, List<String> results)
      throws SQLException {
    switch (action) {
      case "row" -> book(connection, "shop.booking", text);
      case "rowInSchema" -> book(connection, "booking", text);
      case "catalog" -> connection.setCatalog("shop");
      case "networkTimeout" -> connection.setNetworkTimeout(Runnable::run, 20_000);
      case "session" -> {
        try (Statement statement = connection.createStatement();
            ResultSet row = statement.executeQuery(SESSION)) {
          row.next();
          results.add(row.getString(1) + " " + connection.getNetworkTimeout());
        }
      }
      case "sql" -> {
        try (Statement statement = connection.createStatement()) {
          statement.execute(argument);
        } catch (SQLException caught) {
          results.add("caught " + caught.getErrorCode());
        }
      }
      default -> throw new IllegalArgumentException(action);
    }
  }

  private static void book(Connection connection, String table, String text) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO " + table + " (order_id) VALUES (?)")) {
      insert.setString(1, text);
      insert.executeUpdate();
    }
  }

  private void send(ConnectionFactory provider, String text, String queue) {
    try (JMSContext jms = provider.createContext()) {
      jms.createProducer()
          .setProperty("n", 5)
          .send(queue.isEmpty() ? usual : jms.createQueue(queue), text);
    }
  }

  /** A message that Artemis has once delayed has this property. */
  private void sendLater(String text) {
    try (JMSContext jms = factory.createContext()) {
      jms.createProducer()
          .setProperty("_AMQ_SCHED_DELIVERY", System.currentTimeMillis() - 60_000)
          .setDeliveryDelay(4_000)
          .send(usual, text);
    }
  }

  private void commitLocally(String text, String name) {
    try (JMSContext jms = local.createContext(JMSContext.SESSION_TRANSACTED)) {
      jms.createProducer().send(jms.createQueue(name), text).send(jms.createTopic(name), text);
      jms.commit();
    }
  }

  private void sendToBean(String text) {
    try (JMSContext jms = factory.createContext()) {
      jms.createProducer().send(ofBean, text);
    }
  }

  /** Spring's {@code JmsTemplate} does this with {@code sessionTransacted}. */
  private void commitSession(List<String> results) throws JMSException {
    try (jakarta.jms.Connection connection = factory.createConnection();
        Session session = connection.createSession(true, Session.SESSION_TRANSACTED)) {
      try {
        session.commit();
      } catch (JMSException refusal) {
        results.add(refusal.getClass().getSimpleName());
      }
    }
  }
}

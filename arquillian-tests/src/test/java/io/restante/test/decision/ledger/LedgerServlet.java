package io.restante.test.decision.ledger;

import io.restante.test.jms.scripted.Gates;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.QueueBrowser;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.naming.NamingException;

/** Runs scripts, each in its own transaction, and opens their gates. */
@WebServlet(value = "/*", asyncSupported = true)
public class LedgerServlet extends HttpServlet {
  /** The transactions that roll back behind their step {@code decide}. */
  static final Set<String> ABORTED = ConcurrentHashMap.newKeySet();

  private static final long serialVersionUID = 1L;

  @Resource private transient UserTransaction transaction;
  @Resource private transient ManagedThreadFactory threads;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    String value = request.getParameter("v");
    response.setContentType("text/plain;charset=UTF-8");
    PrintWriter answer = response.getWriter();
    switch (request.getPathInfo()) {
      case "/waiting" -> answer.print(String.join("\n", Gates.waiting()));
      case "/open" -> Gates.open(value);
      case "/abort" -> ABORTED.add(value);
      case "/send" -> send(value.split(" ", 2));
      case "/browse" -> browse(value, answer);
      case "/keep" -> runKeepingConnection(value.split(" ", 2), answer);
      default -> runApart(request.startAsync(), value, answer);
    }
  }

  private static void send(String[] queueAndText) {
    try (JMSContext jms = Script.factory().createContext()) {
      jms.createProducer().send(jms.createQueue(queueAndText[0]), queueAndText[1]);
    } catch (NamingException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void browse(String queue, PrintWriter answer) {
    try (JMSContext jms = Script.factory().createContext();
        QueueBrowser browser = jms.createBrowser(jms.createQueue(queue))) {
      Enumeration<?> messages = browser.getEnumeration();
      for (Object message : Collections.list(messages)) {
        answer.println(((Message) message).getBody(String.class));
      }
    } catch (NamingException | JMSException e) {
      throw new IllegalStateException(e);
    }
  }

  /** On the thread of the request, the server enlists an open connection in each transaction. */
  private void runKeepingConnection(String[] datasourceAndScripts, PrintWriter answer) {
    try (Connection kept = Script.datasource(datasourceAndScripts[0]).getConnection()) {
      ScopedValue.where(Script.KEPT, kept)
          .run(() -> datasourceAndScripts[1].lines().map(this::run).forEach(answer::println));
    } catch (NamingException | SQLException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The server has too few workers for all transactions that wait at a gate. */
  private void runApart(AsyncContext request, String scripts, PrintWriter answer) {
    request.setTimeout(0);
    threads
        .newThread(
            () -> {
              answer.print(scripts.lines().map(this::run).collect(Collectors.joining("\n")));
              request.complete();
            })
        .start();
  }

  /** Returns COMMITTED, or the texts of the failure and its causes. */
  private String run(String steps) {
    try {
      transaction.setTransactionTimeout(600);
      transaction.begin();
      Script.run(steps);
      transaction.commit();
      return "COMMITTED";
    } catch (Exception failure) {
      rollBack();
      return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
          .map(Throwable::toString)
          .collect(Collectors.joining(" < "))
          .replace('\n', ' ');
    }
  }

  private void rollBack() {
    try {
      if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
        transaction.rollback();
      }
    } catch (SystemException e) {
      throw new IllegalStateException(e);
    }
  }
}

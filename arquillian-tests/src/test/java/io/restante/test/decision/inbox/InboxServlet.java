package io.restante.test.decision.inbox;

import io.restante.inbox.Inbox;
import io.restante.inbox.InboxMessage;
import io.restante.inbox.InboxScope;
import io.restante.inbox.MessageId;
import io.restante.test.jms.scripted.Gates;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import javax.sql.DataSource;

/** Runs steps such as {@code begin;with Postgres;claim a;commit}. Prints their results. */
@WebServlet("/steps")
public class InboxServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;
  private static final InboxScope SCOPE = InboxScope.of("steps");

  @EJB(lookup = Inbox.JNDI_NAME)
  private transient Inbox inbox;

  @Resource private transient UserTransaction transaction;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    List<Object> results = new ArrayList<>();
    try {
      for (String step : request.getParameter("v").split(";", -1)) {
        run(step.split(" ", -1), results);
      }
    } catch (Exception failure) {
      for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
        results.add(cause);
      }
    } finally {
      endTransaction();
    }
    response.getWriter().print(String.join(" ", results.stream().map(Object::toString).toList()));
  }

  private void run(String[] words, List<Object> results) throws Exception {
    switch (words[0]) {
      case "begin" -> transaction.begin();
      case "commit" -> transaction.commit();
      case "with" ->
          inbox.commitWith(
              TransactionHooks.lookUp(DataSource.class, TransactionHooks.DATASOURCES + words[1]),
              Duration.ofSeconds(words.length > 2 ? Integer.parseInt(words[2]) : 0));
      case "claim" -> results.add(inbox.claim(SCOPE, message(words[1])));
      case "complete" -> inbox.complete(SCOPE, new MessageId(words[1]));
      case "fail" -> results.add(inbox.fail(SCOPE, message(words[1]), new IOException(), 2));
      case "find" ->
          results.add(
              inbox
                  .find(SCOPE, new MessageId(words[1]))
                  .map(found -> found.completedAt() == null ? "open" : "completed")
                  .orElse("absent"));
      case "row" -> TransactionHooks.book(TransactionHooks.DATASOURCES + words[1], words[2]);
      case "handler" -> Gates.pass(words[1]);
      case "reserved" -> TransactionHooks.whenReserved(() -> Gates.pass(words[1]));
      case "committed" -> TransactionHooks.whenCommitted(() -> Gates.pass(words[1]));
      case "abort" -> TransactionHooks.whenReserved(TransactionHooks.registry()::setRollbackOnly);
      case "hold" -> BookingConsumer.HOLDS.put(words[1], words[2]);
      case "open" -> Gates.open(words[1]);
      case "waiting" -> results.addAll(Gates.waiting());
      case "send" -> send(words[1], Integer.parseInt(words[2]), Integer.parseInt(words[3]));
      default -> throw new IllegalArgumentException(words[0]);
    }
  }

  private static void send(String queue, int from, int until) {
    ConnectionFactory factory =
        TransactionHooks.lookUp(
            ConnectionFactory.class,
            queue.equals("Restante") ? "java:/restante/ConnectionFactory" : "java:/JmsXA");
    try (JMSContext jms = factory.createContext()) {
      IntStream.range(from, until)
          .forEach(
              id ->
                  jms.createProducer()
                      .setProperty("orderId", "" + id)
                      .send(jms.createQueue(queue), ""));
    }
  }

  private void endTransaction() throws IOException {
    try {
      if (transaction.getStatus() != Status.STATUS_NO_TRANSACTION) {
        transaction.rollback();
      }
    } catch (SystemException e) {
      throw new IOException(e);
    }
  }

  private static InboxMessage message(String id) {
    return InboxMessage.of(id, "order.placed");
  }
}

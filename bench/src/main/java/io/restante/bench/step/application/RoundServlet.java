package io.restante.bench.step.application;

import jakarta.annotation.Resource;
import jakarta.inject.Inject;
import jakarta.jms.Destination;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;

/** Prepares a round, runs it, and counts its rows. */
@WebServlet("/*")
@JMSDestinationDefinition(
    name = "java:global/step/sixteen",
    interfaceName = "jakarta.jms.Queue",
    destinationName = "bench.sixteen")
@JMSDestinationDefinition(
    name = "java:global/step/one",
    interfaceName = "jakarta.jms.Queue",
    destinationName = "bench.one")
@JMSDestinationDefinition(
    name = "java:global/step/replies",
    interfaceName = "jakarta.jms.Queue",
    destinationName = "bench.replies")
@JMSDestinationDefinition(
    name = "java:global/step/events",
    interfaceName = "jakarta.jms.Topic",
    destinationName = "bench.news")
@JMSDestinationDefinition(
    name = "java:global/step/results",
    interfaceName = "jakarta.jms.Topic",
    destinationName = "bench.results")
@JMSDestinationDefinition(
    name = "java:global/step/oneNext",
    interfaceName = "jakarta.jms.Queue",
    destinationName = "bench.one.next")
@JMSDestinationDefinition(
    name = "java:global/step/sixteenNext",
    interfaceName = "jakarta.jms.Queue",
    destinationName = "bench.sixteen.next")
@JMSDestinationDefinition(
    name = "java:global/step/eventsNext",
    interfaceName = "jakarta.jms.Topic",
    destinationName = "bench.news.next")
public class RoundServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;
  private static final int IN_A_TRANSACTION = 100;

  @Inject private transient Units units;
  @Inject private transient JMSContext jms;
  @Resource private transient UserTransaction transaction;

  @Resource(lookup = "java:global/step/sixteen")
  private transient Destination sixteen;

  @Resource(lookup = "java:global/step/one")
  private transient Destination one;

  @Resource(lookup = "java:global/step/events")
  private transient Destination events;

  @Resource(lookup = "java:global/step/results")
  private transient Destination results;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException, ServletException {
    long answer =
        switch (request.getPathInfo()) {
          case "/prepare" -> prepare(request, false);
          case "/send-and-run" -> sendAndRun(request);
          case "/last-row" -> lastRow(request.getParameter("unit"));
          case "/run" -> run();
          case "/create" -> createTopic();
          case "/rows" ->
              rowsAfter(
                  request.getParameter("unit"), Long.parseLong(request.getParameter("after")));
          default -> throw new ServletException("The path is unknown.");
        };
    response.getWriter().print(answer);
  }

  /** Restante creates a topic with its first event. */
  private long createTopic() {
    jms.createProducer().send(results, "first");
    return 1;
  }

  /** Sends the messages of a round. Returns their number. */
  private long prepare(HttpServletRequest request, boolean startsAtOnce) throws ServletException {
    int messages = Integer.parseInt(request.getParameter("messages"));
    Round.prepare(
        request.getParameter("unit"), messages, Integer.parseInt(request.getParameter("work")));
    if (startsAtOnce) {
      Round.current().start();
    }
    Destination source =
        Map.of("sixteen", sixteen, "one", one, "events", events)
            .get(request.getParameter("source"));
    byte[] body = new byte[Integer.parseInt(request.getParameter("bytes"))];
    ThreadLocalRandom.current().nextBytes(body);
    for (int left = messages; left > 0; left -= IN_A_TRANSACTION) {
      send(source, body, Math.min(left, IN_A_TRANSACTION));
    }
    return messages;
  }

  /** Returns the nanoseconds from the send until the end of the chain. */
  private long sendAndRun(HttpServletRequest request) throws ServletException {
    long start = System.nanoTime();
    prepare(request, true);
    Round.current().awaitEnd();
    return System.nanoTime() - start;
  }

  private long lastRow(String unit) {
    return units
        .named(unit)
        .createQuery("select coalesce(max(r.id), 0L) from StepRow r", Long.class)
        .getSingleResult();
  }

  private void send(Destination source, byte[] body, int messages) throws ServletException {
    try {
      transaction.begin();
      for (int i = 0; i < messages; i++) {
        jms.createProducer().send(source, body);
      }
      transaction.commit();
    } catch (NotSupportedException
        | SystemException
        | RollbackException
        | HeuristicMixedException
        | HeuristicRollbackException e) {
      throw new ServletException(e);
    }
  }

  /** Returns the nanoseconds of the round. */
  private static long run() {
    long start = System.nanoTime();
    Round.current().start();
    Round.current().awaitEnd();
    return System.nanoTime() - start;
  }

  private long rowsAfter(String unit, long id) {
    return units
        .named(unit)
        .createQuery("select count(r) from StepRow r where r.id > :id", Long.class)
        .setParameter("id", id)
        .getSingleResult();
  }
}

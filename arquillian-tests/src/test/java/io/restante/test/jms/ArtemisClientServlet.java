package io.restante.test.jms;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.Topic;
import jakarta.jms.XAConnectionFactory;
import jakarta.jms.XAJMSContext;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** An application that uses the server's Artemis, for {@link MoveRequestsIT}. */
@WebServlet("/*")
@JMSDestinationDefinition(name = "java:app/private", interfaceName = "jakarta.jms.Queue")
@JMSDestinationDefinition(
    name = "java:app/news",
    interfaceName = "jakarta.jms.Topic",
    destinationName = "moved-news")
public class ArtemisClientServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @Resource(lookup = "java:/ConnectionFactory")
  private transient ConnectionFactory artemis;

  @Resource(lookup = "java:/restante/ConnectionFactory")
  private transient ConnectionFactory restante;

  @Resource(lookup = "java:app/private")
  private transient Queue own;

  @Resource(lookup = "java:app/news")
  private transient Topic news;

  private transient JMSContext open;
  private transient JMSConsumer consumer;

  @Override
  protected synchronized void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    try (JMSContext jms = factory(request).createContext(JMSContext.SESSION_TRANSACTED)) {
      String name = request.getParameter("queue");
      Queue queue = name == null ? own : jms.createQueue(name);
      switch (request.getPathInfo()) {
        case "/send" -> send(jms.createProducer(), queue, request);
        case "/publish" -> {
          jms.createSharedDurableConsumer(news, "first-reader").close();
          jms.createSharedDurableConsumer(news, "second-reader").close();
          jms.createProducer().send(news, "event");
        }
        case "/connect" -> {
          open = artemis.createContext();
          consumer = open.createConsumer(queue);
        }
        case "/receive" -> {
          response.getWriter().print(describe(consumer.receive(30_000)));
          open.close();
        }
        case "/receive-from-restante" -> {
          try (JMSContext moved = restante.createContext()) {
            response.getWriter().print(describe(moved.createConsumer(queue).receive(30_000)));
          }
        }
        default -> runXa(request.getPathInfo().equals("/prepare"), queue);
      }
      jms.commit();
    } catch (JMSException | XAException | NamingException e) {
      throw new IOException(e);
    }
  }

  @SuppressWarnings("BanJNDI") // The names are those of the test.
  private ConnectionFactory factory(HttpServletRequest request) throws NamingException {
    String name = request.getParameter("factory");
    return name == null ? artemis : InitialContext.doLookup("java:/" + name);
  }

  /** Sends numbers as texts. With {@code urgent=3}, each third one has a high priority. */
  private static void send(JMSProducer producer, Queue queue, HttpServletRequest request) {
    producer.setDeliveryDelay(number(request, "delay"));
    producer.setTimeToLive(
        Long.parseLong(Objects.requireNonNullElse(request.getParameter("ttl"), "0")));
    if (request.getParameter("group") != null) {
      producer.setProperty("JMSXGroupID", request.getParameter("group"));
    }
    int urgent = number(request, "urgent");
    for (int i = number(request, "from"); i < number(request, "to"); i++) {
      producer
          .setPriority(urgent > 0 && i % urgent == 0 ? 9 : 4)
          .send(queue, i + " ".repeat(number(request, "padding")));
    }
  }

  private void runXa(boolean prepares, Queue queue) throws XAException {
    try (XAJMSContext jms = ((XAConnectionFactory) artemis).createXAContext()) {
      XAResource resource = jms.getXAResource();
      Xid xid = new ForeignXid();
      if (prepares) {
        resource.start(xid, XAResource.TMNOFLAGS);
        Objects.requireNonNull(jms.createConsumer(queue).receive(30_000));
        resource.end(xid, XAResource.TMSUCCESS);
        resource.prepare(xid);
      } else {
        resource.rollback(xid);
      }
    }
  }

  private static String describe(Message message) throws JMSException {
    return message.getBody(String.class).strip()
        + " in delivery "
        + message.getIntProperty("JMSXDeliveryCount");
  }

  private static int number(HttpServletRequest request, String name) {
    return Integer.parseInt(Objects.requireNonNullElse(request.getParameter(name), "0"));
  }

  /** The server's recovery leaves a transaction of another format alone. */
  private static final class ForeignXid implements Xid {
    @Override
    public int getFormatId() {
      return 4711;
    }

    @Override
    public byte[] getGlobalTransactionId() {
      return new byte[] {1};
    }

    @Override
    public byte[] getBranchQualifier() {
      return new byte[] {1};
    }
  }
}

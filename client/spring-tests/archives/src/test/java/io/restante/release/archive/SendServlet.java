package io.restante.release.archive;

import io.restante.access.Caller;
import io.restante.error.RestanteException;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Queues;
import jakarta.annotation.Resource;
import jakarta.ejb.EJB;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.UUID;

/**
 * Sends to the queue {@code notes}, and responds with {@code sent} or with the error. A session
 * bean sends for the parameter {@code name} or {@code id}, and JMS for {@code user}.
 */
@WebServlet("/send")
public class SendServlet extends HttpServlet {
  @EJB(lookup = "java:global/restante/restante-ejb/QueuesBean!io.restante.queue.Queues")
  private Queues queues;

  @Resource(lookup = "java:/restante/ConnectionFactory")
  private ConnectionFactory factory;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    try {
      send(request);
      response.getWriter().print("sent");
    } catch (RestanteException refusal) {
      response.getWriter().print(refusal.code() + ": " + refusal.getMessage());
    } catch (JMSRuntimeException refusal) {
      response.getWriter().print(refusal.getErrorCode() + ": " + refusal.getMessage());
    }
  }

  private void send(HttpServletRequest request) {
    if (request.getParameter("user") == null) {
      queues.enqueue(
          new Caller(request.getParameter("id"), request.getParameter("name")),
          OutgoingMessage.of(QueueAddress.of("notes"), UUID.randomUUID().toString(), "1"));
    } else {
      try (JMSContext jms = factory.createContext(request.getParameter("user"), "unused")) {
        jms.createProducer().send(jms.createQueue("notes"), "1");
      }
    }
  }
}

package io.restante.test.request;

import io.restante.access.Caller;
import io.restante.error.RestanteException;
import io.restante.queue.OutgoingMessage;
import io.restante.queue.QueueAddress;
import io.restante.queue.Queues;
import jakarta.ejb.EJB;
import jakarta.inject.Inject;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

/** Sends a text of a {@link JsonShape} to a queue of the domain {@code main}, by a bean or JMS. */
@WebServlet("/*")
public class ShapeServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @EJB(lookup = "java:global/restante/restante-ejb/QueuesBean!io.restante.queue.Queues")
  private transient Queues queues;

  @Inject
  @JMSConnectionFactory("java:/restante/ConnectionFactory")
  private transient JMSContext jms;

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response) {
    String queue = request.getParameter("queue");
    String json =
        JsonShape.valueOf(request.getParameter("shape"))
            .of(number(request, "bytes"), number(request, "digit"));
    try {
      if (request.getPathInfo().equals("/jms")) {
        jms.createProducer().send(jms.createQueue(queue), json);
      } else {
        queues.enqueue(
            new Caller(request.getParameter("caller")),
            OutgoingMessage.of(new QueueAddress("main", queue), "m", json));
      }
    } catch (RestanteException refusal) {
      response.setStatus(refusal.code().status());
    } catch (JMSRuntimeException refusal) {
      response.setStatus(HttpServletResponse.SC_BAD_REQUEST);
    }
  }

  private static int number(HttpServletRequest request, String name) {
    return Integer.parseInt(request.getParameter(name));
  }
}

package io.restante.test.jms;

import jakarta.inject.Inject;
import jakarta.jms.JMSConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Sends the next message of a queue on to another, and responds with its verified sender. */
@WebServlet("/")
public class PassOnServlet extends HttpServlet {
  private static final long serialVersionUID = 1L;

  @Inject
  @JMSConnectionFactory("java:/restante/ConnectionFactory")
  private transient JMSContext jms;

  @Override
  protected void doPost(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    try (JMSConsumer consumer = jms.createConsumer(jms.createQueue(request.getParameter("from")))) {
      Message message = consumer.receive(20_000);
      String sender = message.getStringProperty("restanteVerifiedSender");
      String device = message.getStringProperty("restanteVerifiedDevice");
      jms.createProducer().send(jms.createQueue(request.getParameter("to")), message);
      response.getWriter().print(sender + " " + device);
    } catch (JMSException e) {
      throw new IOException(e);
    }
  }
}
